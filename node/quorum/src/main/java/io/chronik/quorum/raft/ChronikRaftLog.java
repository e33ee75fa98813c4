package io.chronik.quorum.raft;

import io.chronik.base.Invariant;
import io.chronik.log.LogThreads;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.SingleLog;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ValidOffsetAndEpoch;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/// The log of the metadata quorum: a [PartitionLog] in its own directory, plus snapshots.
///
/// The library counts a leader's entries towards the majority before it flushes them. So this log never reveals an
/// end offset that is not durable: asking for the end offset, or reading up to it, syncs first. That is free if
/// nothing was appended since the last sync.
///
/// Owned by the Raft thread, except for the snapshot methods and the end offset, which the library reads from any
/// thread. After a failed sync nothing more is appended, and the node must stop.
public final class ChronikRaftLog implements RaftLog {
    private static final TopicIdPartition ID =
            new TopicIdPartition(Uuid.METADATA_TOPIC_ID, Topic.CLUSTER_METADATA_TOPIC_PARTITION);

    /// The epoch of an empty log, which never has a leader.
    private static final int NO_EPOCH = 0;

    /// Segments never roll by age, so no clock is needed.
    private static final long NO_TIME = 0;

    /// The position of the leader epoch in a v2 batch.
    private static final int EPOCH_OFFSET = Records.LOG_OVERHEAD;

    private static final int MAX_OPEN_FILES = 8;
    private static final int INDEX_CACHE_BYTES = 1 << 20;

    private final PartitionLog log;
    private final SnapshotFiles snapshots;
    private final BackgroundExecutor background;
    private final long retentionBytes;
    private boolean dirty;
    private long committedBeforeStart;
    private volatile long highWatermark;
    private volatile boolean isDamaged;
    private volatile boolean verifiesSnapshots;
    private Consumer<OffsetAndEpoch> endListener = _ -> {};

    private ChronikRaftLog(
            PartitionLog log, SnapshotFiles snapshots, BackgroundExecutor background, long retentionBytes) {
        this.log = log;
        this.snapshots = snapshots;
        this.background = background;
        this.retentionBytes = retentionBytes;
        this.highWatermark = log.view().startOffset();
    }

    /// Opens and recovers the log in `directory`, or creates it.
    ///
    /// `segmentBytes` is the size of a segment file. `retentionBytes` bounds the log and older snapshots that are
    /// kept before the newest snapshot, for lagging peers. Throws [LogDamaged] if entries are missing that no
    /// snapshot covers.
    public static ChronikRaftLog open(
            Disk disk, Path directory, int segmentBytes, long retentionBytes, LogThreads threads) {
        BackgroundExecutor background = threads.background("metadata-log-background");
        try {
            disk.createDirectories(directory);
            SnapshotFiles snapshots = SnapshotFiles.open(disk, directory, background);
            PartitionLog log = SingleLog.open(
                    disk, directory, ID, LogSettings.keepingAll(segmentBytes), options(), NO_TIME, background);
            ChronikRaftLog opened = new ChronikRaftLog(log, snapshots, background, retentionBytes);
            opened.matchSnapshots(directory);
            return opened;
        } catch (IOException e) {
            background.close();
            throw new UncheckedIOException("cannot open the metadata log in " + directory, e);
        } catch (RuntimeException e) {
            background.close();
            throw e;
        }
    }

    private static LogStoreOptions options() {
        return LogStoreOptions.defaults().forOneLog(MAX_OPEN_FILES, INDEX_CACHE_BYTES);
    }

    /// A crash may have happened after a snapshot was written, but before the log that it replaces was deleted.
    private void matchSnapshots(Path directory) {
        snapshots.forgetBelow(startOffset());
        truncateToLatestSnapshot();
        Optional<OffsetAndEpoch> earliest = snapshots.earliest();
        if (startOffset() > 0) {
            if (earliest.isEmpty()) {
                throw new LogDamaged("the metadata log in " + directory + " begins at " + startOffset()
                        + ", and the snapshot of the earlier entries is missing");
            }
            // Kafka's log starts with a whole segment after a restart.
            advanceStartOffset(earliest.get().offset());
        }
        LogView view = log.view();
        if (!view.damaged()) return;
        long damageEnd = view.damage().getLast().toOffset();
        if (snapshots.latest().isEmpty() || snapshots.latest().get().offset() < damageEnd) {
            throw new LogDamaged("the metadata log in " + directory + " is damaged from offset "
                    + view.damagedFromOffset() + " to " + damageEnd);
        }
        deleteBefore(snapshots.latest().get());
    }

    private void advanceStartOffset(long offset) {
        log.advanceStartOffset(offset);
        highWatermark = Math.max(highWatermark, offset);
    }

    // ---- Appends ----

    @Override
    public synchronized LogAppendInfo appendAsLeader(Records records, int epoch) {
        ByteBuffer batches = batches(records);
        long baseOffset = baseOffset(batches);
        if (baseOffset != log.view().endOffset()) {
            throw new IllegalStateException("a batch at offset " + baseOffset + " for a log that ends at "
                    + log.view().endOffset());
        }
        return switch (append(batches)) {
            case FollowerAppend.Appended(long endOffset) -> new LogAppendInfo(baseOffset, endOffset - 1);
            case FollowerAppend.Rejected(String why) -> throw new IllegalStateException(why);
        };
    }

    /// The records come from a peer. The library treats a [CorruptRecordException] as a failed fetch; any other
    /// exception would stop the node.
    @Override
    public synchronized LogAppendInfo appendAsFollower(Records records, int epoch) {
        ByteBuffer batches = upToEpoch(batches(records), epoch);
        long expected = log.view().endOffset();
        if (!batches.hasRemaining())
            throw new CorruptRecordException("no whole batch of epoch " + epoch + " or before");
        if (baseOffset(batches) != expected) {
            throw new CorruptRecordException(
                    "a batch at offset " + baseOffset(batches) + " for a log that ends at " + expected);
        }
        return switch (append(batches)) {
            case FollowerAppend.Appended(long endOffset) -> new LogAppendInfo(expected, endOffset - 1);
            case FollowerAppend.Rejected(String why) -> throw new CorruptRecordException(why);
        };
    }

    private FollowerAppend append(ByteBuffer batches) {
        dirty = true;
        return log.appendAsFollower(MemoryRecords.readableRecords(batches), NO_TIME);
    }

    private static ByteBuffer batches(Records records) {
        if (records.sizeInBytes() == 0) throw new IllegalArgumentException("nothing to append");
        return ((MemoryRecords) records).buffer();
    }

    private static long baseOffset(ByteBuffer batches) {
        return batches.getLong(batches.position() + Records.OFFSET_OFFSET);
    }

    /// Drops everything from the first batch that is incomplete, or has an epoch that this replica does not know
    /// yet.
    private static ByteBuffer upToEpoch(ByteBuffer batches, int epoch) {
        int at = batches.position();
        while (batches.limit() - at >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD) {
            int size = Records.LOG_OVERHEAD + batches.getInt(at + Records.SIZE_OFFSET);
            boolean whole = size >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD && size <= batches.limit() - at;
            int batchEpoch = batches.getInt(at + EPOCH_OFFSET);
            if (!whole || batchEpoch > epoch) break;
            at += size;
        }
        return batches.limit(at);
    }

    @Override
    public synchronized void flush(boolean forceFlushActiveSegment) {
        syncIfDirty();
    }

    private void syncIfDirty() {
        if (!dirty) return;
        SyncTask task = log.syncTask();
        try {
            task.sync();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sync the metadata log", e);
        }
        log.onSynced(task);
        dirty = false;
        endListener.accept(end());
    }

    // ---- Reads ----

    @Override
    public LogFetchInfo read(long startOffset, Isolation isolation, int maxBytes) {
        long limit = switch (isolation) {
            case COMMITTED -> highWatermark;
            case UNCOMMITTED -> endOffset().offset();
        };
        try (LogSlice slice = log.view().read(startOffset, limit, maxBytes, true)) {
            MemoryRecords records = MemoryRecords.readableRecords(slice.copy());
            return new LogFetchInfo(records, new LogOffsetMetadata(slice.baseOffset()));
        } catch (OffsetOutOfRange e) {
            throw new OffsetOutOfRangeException(e.getMessage(), e);
        } catch (IOException | LogDamaged | LogFailure e) {
            isDamaged = true;
            // Only a lagging peer reads these again. It gets the snapshot that is about to replace them.
            if (isolation == Isolation.UNCOMMITTED && startOffset < highWatermark)
                return new LogFetchInfo(MemoryRecords.EMPTY, new LogOffsetMetadata(startOffset));
            throw new UncheckedIOException("cannot read the metadata log at offset " + startOffset, new IOException(e));
        }
    }

    @Override
    public synchronized LogOffsetMetadata endOffset() {
        syncIfDirty();
        return new LogOffsetMetadata(log.view().endOffset());
    }

    @Override
    public long startOffset() {
        return log.view().startOffset();
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(highWatermark);
    }

    @Override
    public synchronized void updateHighWatermark(LogOffsetMetadata changed) {
        highWatermark = Math.clamp(
                changed.offset(), log.view().startOffset(), log.view().endOffset());
    }

    @Override
    public int lastFetchedEpoch() {
        return lastEpoch(log.view());
    }

    private int lastEpoch(LogView view) {
        if (view.lastEpoch() >= 0) return view.lastEpoch();
        return snapshots
                .latest()
                .filter(id -> id.offset() == view.startOffset() && id.offset() == view.endOffset())
                .map(OffsetAndEpoch::epoch)
                .orElse(NO_EPOCH);
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        LogView view = log.view();
        EpochEnd end = view.endOf(epoch);
        if (end.equals(EpochEnd.UNDEFINED)) return new OffsetAndEpoch(view.endOffset(), lastEpoch(view));
        Optional<OffsetAndEpoch> earliest = snapshots.earliest();
        // The epoch ends where the log starts, so only the snapshot knows the epoch before it.
        if (end.epoch() == epoch && earliest.isPresent() && earliest.get().offset() == end.endOffset()) {
            return earliest.get();
        }
        return new OffsetAndEpoch(end.endOffset(), end.epoch());
    }

    @Override
    public synchronized void initializeLeaderEpoch(int epoch) {
        log.beginEpoch(epoch);
    }

    @Override
    public TopicPartition topicPartition() {
        return ID.topicPartition();
    }

    @Override
    public Uuid topicId() {
        return ID.topicId();
    }

    // ---- Damage ----

    /// The end offset and the epoch of the last entry.
    public OffsetAndEpoch end() {
        LogView view = log.view();
        return snapshots
                .latest()
                .filter(id -> id.offset() == view.endOffset())
                .orElseGet(() -> new OffsetAndEpoch(
                        view.endOffset(), view.epochAt(view.endOffset() - 1).orElse(NO_EPOCH)));
    }

    /// `listener` is told each durable [#end] before it is acknowledged, and a lower one before a truncation.
    public synchronized void reportEndTo(Consumer<OffsetAndEpoch> listener) {
        endListener = listener;
        listener.accept(end());
    }

    /// Compares the files with what the log holds, and returns their size. Any thread; see [#isDamaged].
    public long verify() {
        OffsetAndEpoch before = end();
        RaftFileScan scan = snapshots.scanDirectory();
        if (!isComplete(snapshots.ids(), scan, before)) verifyWithoutAppends();
        return scan.sizeBytes();
    }

    private synchronized void verifyWithoutAppends() {
        if (!isComplete(snapshots.ids(), snapshots.scanDirectory(), end())) isDamaged = true;
    }

    private boolean isComplete(List<OffsetAndEpoch> ids, RaftFileScan scan, OffsetAndEpoch end) {
        return !log.view().damaged()
                && !scan.hasDamagedSegment()
                && scan.snapshots().containsAll(ids)
                && scan.end().equals(end);
    }

    /// From now on a peer gets only verified parts of a snapshot, which counts as missing once it is found damaged.
    public void verifyServedSnapshots() {
        verifiesSnapshots = true;
    }

    /// Whether a read or [#verify] has found damage since the last [#replaceWith].
    public boolean isDamaged() {
        return isDamaged;
    }

    /// Deletes everything but the snapshot `id`, which has just been written and ends where the log ends.
    public synchronized void replaceWith(OffsetAndEpoch id) {
        Invariant.check(
                snapshots.contains(id) && id.offset() == log.view().endOffset(),
                "the snapshot does not cover the metadata log");
        log.restartAt(id.offset());
        snapshots.forgetBefore(id);
        isDamaged = false;
    }

    // ---- Truncation ----

    /// The entries below `endOffset` were committed before this process started.
    public synchronized void neverTruncateBelow(long endOffset) {
        committedBeforeStart = endOffset;
    }

    @Override
    public synchronized void truncateTo(long offset) {
        long committed = Math.max(highWatermark, committedBeforeStart);
        if (offset < committed) {
            throw new IllegalArgumentException("the leader's metadata log ends at " + offset
                    + ", below the offset " + committed
                    + " that this node knows to be committed: the disks of a majority have been lost or"
                    + " restored to an older state; see docs/operations/replace.md");
        }
        if (offset < log.view().endOffset()) endListener.accept(new OffsetAndEpoch(0, NO_EPOCH));
        log.truncateTo(offset);
        if (!dirty) endListener.accept(end());
    }

    /// A snapshot that is ahead of the log takes its place.
    @Override
    public synchronized boolean truncateToLatestSnapshot() {
        LogView view = log.view();
        OffsetAndEpoch end = new OffsetAndEpoch(view.endOffset(), Math.max(NO_EPOCH, view.lastEpoch()));
        Optional<OffsetAndEpoch> latest = snapshots.latest();
        if (latest.isEmpty() || latest.get().compareTo(end) <= 0) return false;
        long offset = latest.get().offset();
        if (view.startOffset() != offset || view.endOffset() != offset) log.restartAt(offset);
        highWatermark = offset;
        dirty = false;
        snapshots.forgetBefore(latest.get());
        endListener.accept(end());
        return true;
    }

    // ---- Snapshots ----

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        if (id.offset() < startOffset()) return Optional.empty();
        long committed = highWatermark;
        if (id.offset() > committed) {
            throw new IllegalArgumentException("a snapshot up to " + id + ", but only " + committed + " is committed");
        }
        ValidOffsetAndEpoch valid = validateOffsetAndEpoch(id.offset(), id.epoch());
        if (valid.kind() != ValidOffsetAndEpoch.Kind.VALID) {
            throw new IllegalArgumentException("a snapshot up to " + id + ", where the log has " + valid);
        }
        // A peer that loads the snapshot continues to fetch from this offset.
        long baseOffset =
                read(id.offset(), Isolation.COMMITTED, 1).startOffsetMetadata.offset();
        if (baseOffset != id.offset()) {
            throw new IllegalArgumentException("a snapshot up to " + id + ", inside the batch at offset " + baseOffset);
        }
        return createNewSnapshotUnchecked(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return snapshots.contains(id) && !isDamaged ? Optional.empty() : Optional.of(snapshots.create(id));
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        if (!verifiesSnapshots || snapshots.isIntact(id)) return snapshots.read(id);
        isDamaged = true;
        return Optional.empty();
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return snapshots.latest().flatMap(snapshots::read);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return snapshots.latest();
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return snapshots.earliest();
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        snapshots.add(id);
    }

    @Override
    public synchronized boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        boolean possible = snapshots.contains(id)
                && startOffset() < id.offset()
                && id.offset() <= snapshots.latest().orElseThrow().offset()
                && id.offset() <= highWatermark;
        return possible && deleteBefore(id);
    }

    /// Deletes what the snapshot replaces. The new log start offset is made durable first, so that recovery does
    /// not miss the deleted entries.
    private boolean deleteBefore(OffsetAndEpoch id) {
        advanceStartOffset(id.offset());
        long freedBytes = log.retention().deleteOldSegments(highWatermark, NO_TIME);
        int forgotten = snapshots.forgetBefore(id);
        return freedBytes > 0 || forgotten > 0;
    }

    /// Deletes the oldest snapshots, and the log up to the next one, while the total exceeds the retention size.
    @Override
    public synchronized boolean maybeClean() {
        boolean cleaned = false;
        List<OffsetAndEpoch> ids = snapshots.ids();
        for (int next = 1; next < ids.size(); next++) {
            if (log.view().sizeBytes() + snapshots.sizeBytes() <= retentionBytes) break;
            if (!deleteBeforeSnapshot(ids.get(next))) break;
            cleaned = true;
        }
        return cleaned;
    }

    @Override
    public synchronized void close() {
        log.close();
        snapshots.close();
        background.close();
    }
}
