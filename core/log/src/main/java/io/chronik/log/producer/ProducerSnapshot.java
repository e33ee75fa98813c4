package io.chronik.log.producer;

import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The producer state of a log at `offset`. Recovery starts from the one in [#FILE], where `lastEpoch int32 | owner
/// utf8` follow the bytes of [ProducerSnapshotCodec]. The oldest releases neither write nor read those two.
public record ProducerSnapshot(
        long offset, List<ProducerEntry> entries, SkippedGaps skippedGaps, EvictedProducers evictedProducers) {
    public static final String FILE = "producers.snapshot";

    public ProducerSnapshot {
        entries = PackedProducers.copyOf(entries);
    }

    public ProducerSnapshot(long offset, List<ProducerEntry> entries) {
        this(offset, entries, SkippedGaps.NONE, EvictedProducers.NONE);
    }

    public boolean isEmpty() {
        return entries.isEmpty() && hasOnlyEntries();
    }

    public boolean hasOnlyEntries() {
        return skippedGaps.equals(SkippedGaps.NONE) && evictedProducers.equals(EvictedProducers.NONE);
    }

    /// Whether a copy of the log needs its gap batches to judge a producer's sequence numbers.
    public boolean needsGapBatches() {
        return entries.stream()
                .filter(entry -> !MirroredProducerIds.contains(entry.producerId()))
                .anyMatch(entry -> entry.hasSkippedBatch() || entry.lastOffset() <= skippedGaps.lastOffset());
    }

    public ByteBuffer encode(StateFormat format) {
        return ProducerSnapshotCodec.encode(this, format, new byte[0]);
    }

    /// Reads any format. Empty if `bytes` are corrupt.
    public static Optional<ProducerSnapshot> decode(ByteBuffer bytes) {
        return ProducerSnapshotCodec.decode(bytes);
    }

    /// `lastEpoch` is the leader epoch of the record before the snapshot's offset, or -1 if it is not known.
    public record Stored(ProducerSnapshot snapshot, int lastEpoch) {
        /// False if it was taken of records that a truncation has replaced since.
        public boolean belongsTo(LeaderEpochHistory epochs) {
            return lastEpoch < 0 || epochs.epochAt(snapshot.offset - 1).orElse(lastEpoch) == lastEpoch;
        }
    }

    public void write(
            Disk disk, PartitionDirectory directory, int lastEpoch, StateFormat format, CheckpointFile.Sync sync)
            throws IOException {
        byte[] owner = directory.owner().getBytes(StandardCharsets.UTF_8);
        byte[] trailer = ByteBuffer.allocate(Integer.BYTES + owner.length)
                .putInt(lastEpoch)
                .put(owner)
                .array();
        CheckpointFile.replace(disk, directory.file(FILE), ProducerSnapshotCodec.encode(this, format, trailer), sync);
    }

    /// Empty if the file is missing or corrupt, or was written for another partition.
    public static Optional<Stored> read(Disk disk, PartitionDirectory directory) throws IOException {
        ByteBuffer bytes = CheckpointFile.readAll(disk, directory.file(FILE)).orElse(null);
        ProducerSnapshot snapshot = bytes == null ? null : decode(bytes).orElse(null);
        if (bytes == null || snapshot == null) return Optional.empty();
        if (bytes.remaining() < Integer.BYTES) return Optional.of(new Stored(snapshot, -1));
        Stored stored = new Stored(snapshot, bytes.getInt());
        return directory.isOwnedBy(StandardCharsets.UTF_8.decode(bytes).toString())
                ? Optional.of(stored)
                : Optional.empty();
    }
}
