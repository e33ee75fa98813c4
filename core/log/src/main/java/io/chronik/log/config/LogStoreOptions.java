package io.chronik.log.config;

/// The limits of one data directory, shared by all its partitions.
///
/// @param maxOpenFiles how many segment files are kept open
/// @param indexCacheBytes the memory for the indexes of sealed segments
/// @param producerIdExpirationMs how long a producer id is kept after its last append (`producer.id.expiration.ms`)
/// @param maxProducersPerPartition above this number, a replay that exceeds the memory limit forgets idle producers
/// @param syncThreads how many threads fsync the files of one group commit
/// @param recoveryThreads how many partitions are recovered at once
/// @param checkpointBytes roughly the most that recovery has to read of each partition after a crash
/// @param quarantineMs how long a quarantined partition is kept
/// @param idleFileMs an unused segment file is closed after at most twice this time
/// @param journalHalfBytes the size of each half of the commit journal; 0 disables it
/// @param compactionKeys how many keys a compaction maps at once, at most
/// @param tails how the newest records of the logs are kept in memory
public record LogStoreOptions(
        int maxOpenFiles,
        long indexCacheBytes,
        long producerIdExpirationMs,
        int maxProducersPerPartition,
        int syncThreads,
        int recoveryThreads,
        long checkpointBytes,
        long quarantineMs,
        long idleFileMs,
        int journalHalfBytes,
        int compactionKeys,
        TailOptions tails) {
    /// What a key takes in a full key map, with its share of the marks for replaced offsets.
    public static final int KEY_BYTES = 35;

    public static LogStoreOptions defaults() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long day = 24L * 60 * 60 * 1000;
        return new LogStoreOptions(
                OpenFilesLimit.ofThisProcess(),
                heapBytes / 24,
                day,
                10_000,
                4,
                Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 16),
                32L << 20,
                day,
                5_000,
                32 << 20,
                Math.clamp(heapBytes / 6 / KEY_BYTES, 1, 1 << 28),
                TailOptions.of(-1, true));
    }

    public LogStoreOptions withProducerIdExpirationMs(long changed) {
        return new LogStoreOptions(
                maxOpenFiles,
                indexCacheBytes,
                changed,
                maxProducersPerPartition,
                syncThreads,
                recoveryThreads,
                checkpointBytes,
                quarantineMs,
                idleFileMs,
                journalHalfBytes,
                compactionKeys,
                tails);
    }

    public LogStoreOptions withJournalHalfBytes(int changed) {
        return new LogStoreOptions(
                maxOpenFiles,
                indexCacheBytes,
                producerIdExpirationMs,
                maxProducersPerPartition,
                syncThreads,
                recoveryThreads,
                checkpointBytes,
                quarantineMs,
                idleFileMs,
                changed,
                compactionKeys,
                tails);
    }

    public LogStoreOptions withTails(TailOptions changed) {
        return new LogStoreOptions(
                maxOpenFiles,
                indexCacheBytes,
                producerIdExpirationMs,
                maxProducersPerPartition,
                syncThreads,
                recoveryThreads,
                checkpointBytes,
                quarantineMs,
                idleFileMs,
                journalHalfBytes,
                compactionKeys,
                changed);
    }

    /// Options for a directory with a single log.
    public LogStoreOptions forOneLog(int openFiles, long indexBytes) {
        return new LogStoreOptions(
                openFiles,
                indexBytes,
                producerIdExpirationMs,
                maxProducersPerPartition,
                1,
                1,
                checkpointBytes,
                quarantineMs,
                Integer.MAX_VALUE, // A file that stays open can be used after it was deleted.
                0,
                compactionKeys,
                TailOptions.NONE);
    }
}
