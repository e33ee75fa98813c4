package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.StateFormat;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.ProducerEntry.Open;
import io.chronik.log.producer.ProducerEntry.Transactions;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The bytes of a [ProducerSnapshot], in files and in fetch responses.
///
///     crc int32 | version int16 | offset int64 | count int32
///     | (producerId int64 | epoch int16 | updatedMs int64 | batchCount int8
///       | (firstSequence int32 | lastSequence int32 | baseOffset int64 | lastOffset int64 | timestamp int64)*
///       | coordinatorEpoch int32 | endedAt int64 | openFromOffset int64 | openSinceMs int64)*        from version 2
///     | lastGapOffset int64 | gapOffsets int64 | gapMs int64 | evictedId int64 | evictedMs int64     from version 3
///
/// -1 means none. A skipped batch has a base offset above its last offset.
///
/// Version 2 stores the last line as up to two leading entries with negative ids. [EvictedProducers] has the id
/// `-2 - evictedId`. [SkippedGaps] has the id `-2 - lastGapOffset`, and `gapOffsets` as its coordinator epoch.
public final class ProducerSnapshotCodec {
    private static final short WITHOUT_TRANSACTIONS = 1;
    private static final short WITH_NEGATIVE_IDS = 2;
    private static final short NEWEST = 3;
    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES + Long.BYTES + Integer.BYTES;
    private static final int ENTRY_BYTES = 5 * Long.BYTES + Short.BYTES + Byte.BYTES + Integer.BYTES;
    private static final int BATCH_BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;
    private static final int SUMMARY_BYTES = 5 * Long.BYTES;

    private ProducerSnapshotCodec() {}

    /// The checksum also covers `trailer`.
    static ByteBuffer encode(ProducerSnapshot snapshot, StateFormat format, byte[] trailer) {
        boolean isLegacy = format == StateFormat.LEGACY;
        List<ProducerEntry> leading = isLegacy ? negativeEntries(snapshot) : List.of();
        int count = leading.size() + snapshot.entries().size();
        int batchCount = snapshot.entries().stream()
                .mapToInt(entry -> entry.batches().size())
                .sum();
        ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES
                + count * ENTRY_BYTES
                + batchCount * BATCH_BYTES
                + (isLegacy ? 0 : SUMMARY_BYTES)
                + trailer.length);
        bytes.putInt(0).putShort(isLegacy ? WITH_NEGATIVE_IDS : NEWEST);
        bytes.putLong(snapshot.offset()).putInt(count);
        for (ProducerEntry entry : leading) write(entry, bytes);
        for (ProducerEntry entry : snapshot.entries()) write(entry, bytes);
        if (!isLegacy) {
            SkippedGaps gaps = snapshot.skippedGaps();
            EvictedProducers evicted = snapshot.evictedProducers();
            bytes.putLong(gaps.lastOffset()).putLong(gaps.offsetCount()).putLong(gaps.updatedMs());
            bytes.putLong(evicted.highestId()).putLong(evicted.atMs());
        }
        bytes.put(trailer).flip();
        return bytes.putInt(0, BatchHeader.checksum(bytes, Integer.BYTES, bytes.limit()));
    }

    private static List<ProducerEntry> negativeEntries(ProducerSnapshot snapshot) {
        List<ProducerEntry> entries = new ArrayList<>();
        EvictedProducers evicted = snapshot.evictedProducers();
        if (evicted.highestId() >= 0)
            entries.add(new ProducerEntry(-2 - evicted.highestId(), (short) 0, evicted.atMs(), List.of()));
        SkippedGaps gaps = snapshot.skippedGaps();
        if (gaps.lastOffset() >= 0) {
            var count = new Transactions(Math.clamp(gaps.offsetCount(), 1, Integer.MAX_VALUE), -1, null);
            entries.add(new ProducerEntry(-2 - gaps.lastOffset(), (short) 0, gaps.updatedMs(), List.of(), count));
        }
        return entries;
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

    /// Leaves `bytes` at the trailer. Empty if they are corrupt.
    static Optional<ProducerSnapshot> decode(ByteBuffer bytes) {
        if (bytes.limit() < HEAD_BYTES) return Optional.empty();
        if (bytes.getInt() != BatchHeader.checksum(bytes, Integer.BYTES, bytes.limit())) return Optional.empty();
        short version = bytes.getShort();
        if (version < WITHOUT_TRANSACTIONS || version > NEWEST) return Optional.empty();
        try {
            long offset = bytes.getLong();
            int count = bytes.getInt();
            List<ProducerEntry> entries = new ArrayList<>();
            for (int i = 0; i < count; i++) entries.add(readEntry(bytes, version));
            if (version <= WITH_NEGATIVE_IDS) return Optional.of(fromLegacyEntries(offset, entries));
            var gaps = new SkippedGaps(bytes.getLong(), bytes.getLong(), bytes.getLong());
            var evicted = new EvictedProducers(bytes.getLong(), bytes.getLong());
            return Optional.of(new ProducerSnapshot(offset, entries, gaps, evicted));
        } catch (BufferUnderflowException cut) {
            return Optional.empty();
        }
    }

    /// The snapshot that `stored` stands for, which may have the negative ids of version 2.
    public static ProducerSnapshot fromLegacyEntries(long offset, List<ProducerEntry> stored) {
        List<ProducerEntry> producers = new ArrayList<>();
        SkippedGaps gaps = SkippedGaps.NONE;
        EvictedProducers evicted = EvictedProducers.NONE;
        for (ProducerEntry entry : stored) {
            int gapOffsets = entry.transactions().coordinatorEpoch();
            if (entry.producerId() >= 0) producers.add(entry);
            else if (gapOffsets > 0) gaps = new SkippedGaps(-2 - entry.producerId(), gapOffsets, entry.updatedMs());
            else evicted = evicted.with(-2 - entry.producerId(), entry.updatedMs());
        }
        return new ProducerSnapshot(offset, producers, gaps, evicted);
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
