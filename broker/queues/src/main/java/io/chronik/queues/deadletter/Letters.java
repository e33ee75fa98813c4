package io.chronik.queues.deadletter;

import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.deadletter.DeadOffsets.Dead;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Builds the dead letters of one share partition. Immutable.
///
/// @param epochs the leader epoch of an offset of `source`. A redriven record keeps that of its first failure.
/// @param storedIn where the failed records are: `source`, or for redriven ones a partition of a dead-letter topic
record Letters(String groupId, TopicIdPartition source, LongToIntFunction epochs, TopicIdPartition storedIn) {
    private static final int HIGH_ZSTD_LEVEL = 12;

    /// @param covered the first of the requested records; once `records` are durable, these are done
    /// @param withoutOriginal how many of them had left the log
    record Batch(List<Dead> covered, MemoryRecords records, int letterCount, int withoutOriginal, boolean lacksKey) {}

    boolean isOfRedriven() {
        return !storedIn.equals(source);
    }

    /// Covers at least the first of `dead`, even if its letter alone is too large for the destination.
    Batch batch(List<Dead> dead, Selection read, Destination.Ready to, long nowMs) {
        List<SimpleRecord> letters = new ArrayList<>();
        long sizeBytes = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        int covered = 0;
        int withoutOriginal = 0;
        for (Dead one : dead) {
            if (one.offset() >= read.endOffset()) break;
            Record stored = read.records().get(one.offset());
            SimpleRecord letter = letter(one, stored, to.copiesRecords(), nowMs);
            if (letter != null) {
                long deltaMs = letters.isEmpty()
                        ? 0
                        : letter.timestamp() - letters.getFirst().timestamp();
                sizeBytes += DefaultRecord.sizeInBytes(
                        letters.size(), deltaMs, letter.key(), letter.value(), letter.headers());
                if (sizeBytes > to.maxBatchBytes() && covered > 0) break;
                letters.add(letter);
            }
            if (stored == null && needsRead(to)) withoutOriginal++;
            covered++;
        }
        return new Batch(
                dead.subList(0, covered),
                pack(letters.toArray(SimpleRecord[]::new), read.codec(), to.maxBatchBytes()),
                letters.size(),
                withoutOriginal,
                letters.stream().anyMatch(letter -> letter.key() == null));
    }

    /// A letter that is too large is compressed as its original was. Its producer may have used a higher level, so a
    /// stronger codec is the last resort.
    private static MemoryRecords pack(SimpleRecord[] letters, CompressionType codec, int maxBytes) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, letters);
        if (batch.sizeInBytes() <= maxBytes || codec == CompressionType.NONE) return batch;
        batch = MemoryRecords.withRecords(Compression.of(codec).build(), letters);
        boolean mayFit = batch.sizeInBytes() > maxBytes && batch.sizeInBytes() / 4 <= maxBytes;
        return mayFit
                ? MemoryRecords.withRecords(
                        Compression.zstd().level(HIGH_ZSTD_LEVEL).build(), letters)
                : batch;
    }

    boolean needsRead(Destination.Ready to) {
        return to.copiesRecords() || isOfRedriven();
    }

    /// Null for a redriven record whose earlier dead letter is gone, because nothing else says which record it was.
    private @Nullable SimpleRecord letter(Dead dead, @Nullable Record stored, boolean copies, long nowMs) {
        long offset = dead.offset();
        // A producer can send any negative timestamp, but a batch can be built only with -1.
        long timestampMs = stored == null ? -1 : Math.max(-1, stored.timestamp());
        Header[] headers = stored == null ? Record.EMPTY_HEADERS : stored.headers();
        boolean isCopy = copies && stored != null;
        int redriveCount = 0;
        Optional<DeadLetter.Origin> origin =
                Optional.of(new DeadLetter.Origin(source.topicId(), epochs.applyAsInt(offset)));
        if (isOfRedriven()) {
            DeadLetter earlier = stored == null ? null : DeadLetter.of(stored).orElse(null);
            if (stored == null || earlier == null) return null;
            offset = earlier.offset();
            timestampMs = earlier.timestampMs();
            headers = DeadLetter.originalHeaders(stored);
            isCopy &= earlier.isCopy();
            redriveCount = earlier.redriveCount() + 1;
            origin = earlier.origin();
        }
        DeadLetter letter = new DeadLetter(
                source.topicPartition(),
                offset,
                groupId,
                dead.cause().deliveryCount(),
                dead.cause().message(),
                nowMs,
                timestampMs,
                isCopy,
                redriveCount,
                origin);
        return stored != null && isCopy
                ? new SimpleRecord(timestampMs, stored.key(), stored.value(), letter.headersAfter(headers))
                : new SimpleRecord(nowMs, (ByteBuffer) null, null, letter.headersAfter(Record.EMPTY_HEADERS));
    }
}
