package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.ProducerEntry.Open;
import io.chronik.log.producer.ProducerEntry.Transactions;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The producer state of a log at `offset`, stored in a file from which recovery starts.
///
///     crc int32 | version int16 | offset int64 | count int32
///     | (producerId int64 | epoch int16 | updatedMs int64 | batchCount int8
///       | (firstSequence int32 | lastSequence int32 | baseOffset int64 | lastOffset int64 | timestamp int64)*
///       | coordinatorEpoch int32 | endedAt int64 | openFromOffset int64 | openSinceMs int64)*
///
/// Version 1 predates transactions and lacks the last line. -1 means none. In [#FILE], `lastEpoch int32 | owner utf8`
/// follow, which older releases neither write nor read. A skipped batch has a base offset above its last offset.
/// The first entries can have negative ids, and then stand for an [UnprovenIdleness] or the [SkippedSequences].
public record ProducerSnapshot(long offset, List<ProducerEntry> entries) {
    public static final String FILE = "producers.snapshot";
    private static final short VERSION = 2;
    private static final short WITHOUT_TRANSACTIONS = 1;
    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES + Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = 5 * Long.BYTES + Short.BYTES + Byte.BYTES + Integer.BYTES;
    private static final int BATCH_BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;

    public ProducerSnapshot {
        entries = PackedProducers.copyOf(entries);
    }

    /// `lastEpoch` is the leader epoch of the record before the snapshot's offset, or -1 if it is not known.
    public record Stored(ProducerSnapshot snapshot, int lastEpoch) {
        /// False if it was taken of records that a truncation has replaced since.
        public boolean belongsTo(LeaderEpochHistory epochs) {
            return lastEpoch < 0 || epochs.epochAt(snapshot.offset - 1).orElse(lastEpoch) == lastEpoch;
        }
    }

    public void write(Disk disk, PartitionDirectory directory, int lastEpoch, CheckpointFile.Sync sync)
            throws IOException {
        byte[] owner = directory.owner().getBytes(StandardCharsets.UTF_8);
        byte[] trailer = ByteBuffer.allocate(Integer.BYTES + owner.length)
                .putInt(lastEpoch)
                .put(owner)
                .array();
        CheckpointFile.replace(disk, directory.file(FILE), encode(trailer), sync);
    }

    public ByteBuffer encode() {
        return encode(new byte[0]);
    }

    private ByteBuffer encode(byte[] trailer) {
        int batchCount =
                entries.stream().mapToInt(entry -> entry.batches().size()).sum();
        ByteBuffer bytes = ByteBuffer.allocate(
                HEAD_BYTES + entries.size() * ENTRY_BYTES + batchCount * BATCH_BYTES + trailer.length);
        bytes.putInt(0).putShort(VERSION).putLong(offset).putInt(entries.size());
        for (ProducerEntry entry : entries) write(entry, bytes);
        bytes.put(trailer).flip();
        bytes.putInt(0, BatchHeader.checksum(bytes, Integer.BYTES, bytes.limit()));
        return bytes;
    }

    private static void write(ProducerEntry entry, ByteBuffer bytes) {
        bytes.putLong(entry.producerId()).putShort(entry.epoch()).putLong(entry.updatedMs());
        bytes.put((byte) entry.batches().size());
        for (Batch batch : entry.batches()) {
            bytes.putInt(batch.firstSequence()).putInt(batch.lastSequence());
            bytes.putLong(batch.baseOffset()).putLong(batch.lastOffset()).putLong(batch.timestampMs());
        }
        Open open = entry.open();
        bytes.putInt(entry.transactions().coordinatorEpoch())
                .putLong(entry.transactions().endedAt());
        bytes.putLong(open == null ? -1 : open.firstOffset()).putLong(open == null ? -1 : open.sinceMs());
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

    /// Empty if `bytes` are corrupt.
    public static Optional<ProducerSnapshot> decode(ByteBuffer bytes) {
        if (bytes.limit() < HEAD_BYTES) return Optional.empty();
        if (bytes.getInt() != BatchHeader.checksum(bytes, Integer.BYTES, bytes.limit())) return Optional.empty();
        short version = bytes.getShort();
        if (version != VERSION && version != WITHOUT_TRANSACTIONS) return Optional.empty();
        try {
            long offset = bytes.getLong();
            int count = bytes.getInt();
            List<ProducerEntry> entries = new ArrayList<>();
            for (int i = 0; i < count; i++) entries.add(readEntry(bytes, version));
            return Optional.of(new ProducerSnapshot(offset, entries));
        } catch (BufferUnderflowException cut) {
            return Optional.empty();
        }
    }

    private static ProducerEntry readEntry(ByteBuffer bytes, short version) {
        long producerId = bytes.getLong();
        short epoch = bytes.getShort();
        long updatedMs = bytes.getLong();
        int batchCount = bytes.get();
        List<Batch> batches = new ArrayList<>();
        for (int i = 0; i < batchCount; i++) {
            batches.add(new Batch(bytes.getInt(), bytes.getInt(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        return new ProducerEntry(
                producerId,
                epoch,
                updatedMs,
                batches,
                version == WITHOUT_TRANSACTIONS ? Transactions.NONE : readTransactions(bytes));
    }

    private static Transactions readTransactions(ByteBuffer bytes) {
        int coordinatorEpoch = bytes.getInt();
        long endedAt = bytes.getLong();
        Open open = new Open(bytes.getLong(), bytes.getLong());
        return new Transactions(coordinatorEpoch, endedAt, open.firstOffset() < 0 ? null : open);
    }
}
