package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.batch.RecordDigests;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.record.internal.Record;

/// Compares a source's batch with what the mirror has at the same offsets. Either side may have compacted records
/// away, and each replica of the source does so in its own time, so only what both sides have is evidence.
final class BatchComparison {
    enum Verdict {
        SAME,
        DIFFERENT,
        /// The two sides have no record in common.
        UNKNOWN,
        /// The source's batch cannot be read.
        CORRUPT
    }

    private BatchComparison() {}

    static Verdict compare(ByteBuffer source, LogView log) {
        if (!BatchHeader.hasValidCrc(source, 0)) return Verdict.CORRUPT;
        if (GapBatch.isAt(source, 0)) return Verdict.UNKNOWN;
        Verdict verdict = Verdict.UNKNOWN;
        long end = Math.min(BatchHeader.lastOffset(source, 0) + 1, log.endOffset());
        for (long offset = Math.max(BatchHeader.baseOffset(source, 0), log.startOffset()); offset < end; ) {
            ByteBuffer copy = readBatch(log, offset);
            if (!copy.hasRemaining() || BatchHeader.lastOffset(copy, 0) < offset) break;
            Verdict ofBatch = compare(source, copy);
            if (ofBatch == Verdict.SAME) verdict = ofBatch;
            else if (ofBatch != Verdict.UNKNOWN) return ofBatch;
            offset = BatchHeader.lastOffset(copy, 0) + 1;
        }
        return verdict;
    }

    /// The batch that contains `offset`, or the next one if compaction has removed that.
    private static ByteBuffer readBatch(LogView log, long offset) {
        try (LogSlice slice = log.read(offset, log.endOffset(), 1, true)) {
            return slice.copy();
        } catch (IOException e) {
            throw LogFailure.of("read at offset " + offset, e);
        }
    }

    private static Verdict compare(ByteBuffer source, ByteBuffer copy) {
        if (GapBatch.isAt(copy, 0) || BatchHeader.baseOffset(copy, 0) > BatchHeader.lastOffset(source, 0)) {
            return Verdict.UNKNOWN;
        }
        if (hasLostProducer(source) || hasLostProducer(copy)) return Verdict.UNKNOWN;
        boolean sameProducer =
                MirroredProducerIds.of(BatchHeader.producerId(source, 0)) == BatchHeader.producerId(copy, 0)
                        && BatchHeader.producerEpoch(source, 0) == BatchHeader.producerEpoch(copy, 0);
        if (!sameProducer || BatchHeader.isControl(source, 0) != BatchHeader.isControl(copy, 0)) {
            return Verdict.DIFFERENT;
        }
        if (hasSameBytes(source, copy)) return Verdict.SAME;
        try {
            return compareRecords(source, copy);
        } catch (IOException | RuntimeException malformed) {
            return Verdict.CORRUPT;
        }
    }

    /// Chronik's compaction keeps some headers only for their offsets and leader epochs.
    private static boolean hasLostProducer(ByteBuffer batch) {
        return BatchHeader.recordCount(batch, 0) == 0 && !BatchHeader.hasProducerId(batch, 0);
    }

    private static boolean hasSameBytes(ByteBuffer source, ByteBuffer copy) {
        return BatchHeader.recordCount(source, 0) > 0
                && BatchHeader.baseOffset(source, 0) == BatchHeader.baseOffset(copy, 0)
                && BatchHeader.baseTimestamp(source, 0) == BatchHeader.baseTimestamp(copy, 0)
                && BatchHeader.maxTimestamp(source, 0) == BatchHeader.maxTimestamp(copy, 0)
                && records(source).equals(records(copy));
    }

    private static ByteBuffer records(ByteBuffer batch) {
        return batch.slice(BatchHeader.SIZE, batch.limit() - BatchHeader.SIZE);
    }

    private static Verdict compareRecords(ByteBuffer source, ByteBuffer copy) throws IOException {
        Verdict verdict = Verdict.UNKNOWN;
        try (var original = new RecordDigests(source);
                var copied = new RecordDigests(copy)) {
            while (original.next()) {
                while (copied.offset() < original.offset() && copied.next()) {}
                if (copied.offset() != original.offset()) continue;
                if (!(BatchHeader.isControl(source, 0) ? isSameMarker(source, copy) : original.isSameAs(copied)))
                    return Verdict.DIFFERENT;
                verdict = Verdict.SAME;
            }
        }
        return verdict;
    }

    /// A marker's key says whether it commits or aborts. The rest of an abort marker is written anew.
    private static boolean isSameMarker(ByteBuffer source, ByteBuffer copy) {
        Record original = SourceBatches.parse(source).iterator().next();
        Record copied = SourceBatches.parse(copy).iterator().next();
        return original.timestamp() == copied.timestamp() && Objects.equals(original.key(), copied.key());
    }
}
