package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.producer.ProducerStates;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.RecordBatch;

/// One append of batches from another cluster (`docs/design/links.md`). Offsets, timestamps and record bytes
/// stay as they are. Each batch gets the local leader epoch and a
/// [mirrored producer id][MirroredProducerIds], each abort marker is written anew with its transaction's
/// first offset, and each offset gap is filled by a [GapBatch].
///
/// Batches without gaps or abort markers between them are patched in place and written together.
final class MirrorAppend {
    /// Each gap batch of the full size needs a segment. The rest of a larger gap is left to the next append.
    private static final int MAX_FULL_GAP_BATCHES = 64;

    private final ProducerStates producers;
    private final int leaderEpoch;
    private final Consumer<ByteBuffer> log;
    private final List<ByteBuffer> pending = new ArrayList<>();

    /// The offsets of `pending` are [writtenEnd, end).
    private long writtenEnd;

    private long end;
    private int fullGapBatches;

    /// `log` writes batches at `endOffset`, and applies them to `producers`.
    MirrorAppend(ProducerStates producers, long endOffset, int leaderEpoch, Consumer<ByteBuffer> log) {
        this.producers = producers;
        this.leaderEpoch = leaderEpoch;
        this.log = log;
        this.writtenEnd = endOffset;
        this.end = endOffset;
    }

    /// The reason why `batches` cannot follow `endOffset`. Empty if they can, and [#run] may then trust them.
    static Optional<String> findProblem(ByteBuffer batches, long endOffset) {
        long expected = endOffset;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (!BatchHeader.isWhole(batches, at)) return Optional.of("an invalid batch at offset " + expected);
            long baseOffset = BatchHeader.baseOffset(batches, at);
            long next = BatchHeader.lastOffset(batches, at) + 1;
            if (baseOffset < expected || next <= baseOffset) {
                return Optional.of("a batch that starts at offset " + baseOffset + " where " + expected + " is next");
            }
            if (!BatchHeader.hasValidCrc(batches, at)) {
                return Optional.of("a batch with a wrong checksum at offset " + baseOffset);
            }
            if (!isWellFormed(batches, at)) return Optional.of("a malformed batch at offset " + baseOffset);
            expected = next;
        }
        return Optional.empty();
    }

    private static boolean isWellFormed(ByteBuffer batches, int at) {
        if (BatchHeader.recordCount(batches, at) < 0) return false;
        boolean control = BatchHeader.isControl(batches, at);
        boolean hasProducer = BatchHeader.hasProducerId(batches, at);
        if (!BatchHeader.isTransactional(batches, at) && !(control && hasProducer)) return true;
        if (!hasProducer || BatchHeader.producerEpoch(batches, at) < 0) return false;
        if (!control) return true;
        if (BatchHeader.lastOffset(batches, at) != BatchHeader.baseOffset(batches, at)) return false;
        try {
            return BatchHeader.recordCount(batches, at) == 0 || EndMarker.read(batches, at) != null;
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /// Appends `batches`, and then fills the log up to `endOffset`.
    void run(ByteBuffer batches, long endOffset) {
        int at = batches.position();
        while (at < batches.limit() && fillTo(BatchHeader.baseOffset(batches, at))) {
            at = mayAbort(batches, at) ? addMarker(batches, at) : addRun(batches, at);
        }
        if (at == batches.limit()) fillTo(endOffset);
        flush();
    }

    /// Returns false if the gap is too large for one append.
    private boolean fillTo(long offset) {
        while (end < offset) {
            long count = Math.min(offset - end, GapBatch.MAX_OFFSETS);
            if (count == GapBatch.MAX_OFFSETS && ++fullGapBatches > MAX_FULL_GAP_BATCHES) return false;
            add(GapBatch.of(end, end + count, leaderEpoch), end + count);
        }
        return true;
    }

    /// Whether the batch is an abort marker, or a marker that the source's compaction has emptied.
    private static boolean mayAbort(ByteBuffer batches, int at) {
        if (!BatchHeader.isControl(batches, at) || !BatchHeader.hasProducerId(batches, at)) return false;
        EndMarker.Written written = EndMarker.read(batches, at);
        return written == null || written.marker().aborts();
    }

    /// Adds the batches from `from` on that need nothing between them. Returns the position after them.
    private int addRun(ByteBuffer batches, int from) {
        int at = from;
        long next;
        do {
            adopt(batches, at);
            next = BatchHeader.lastOffset(batches, at) + 1;
            at += (int) BatchHeader.sizeBytes(batches, at);
        } while (at < batches.limit()
                && BatchHeader.baseOffset(batches, at) == next
                && BatchHeader.lastOffset(batches, at) - end < GapBatch.MAX_OFFSETS
                && !mayAbort(batches, at));
        add(batches.slice(from, at - from), next);
        return at;
    }

    private void adopt(ByteBuffer batches, int at) {
        BatchHeader.setLeaderEpoch(batches, at, leaderEpoch);
        if (!BatchHeader.hasProducerId(batches, at)) return;
        BatchHeader.setProducerId(batches, at, MirroredProducerIds.of(BatchHeader.producerId(batches, at)));
    }

    /// A marker is emptied only after all records of its transaction are gone at the source. If they were copied
    /// before that, aborting them hides them here too, whatever the outcome was.
    private int addMarker(ByteBuffer batches, int at) {
        flush(); // The marker's header depends on the batches before it.
        int size = (int) BatchHeader.sizeBytes(batches, at);
        long producerId = MirroredProducerIds.of(BatchHeader.producerId(batches, at));
        EndMarker.Written source = EndMarker.read(batches, at);
        if (source == null && producers.epochOfTransaction(producerId).isEmpty()) return addRun(batches, at);
        int coordinatorEpoch = source == null ? 0 : source.marker().coordinatorEpoch();
        EndMarker abort = new EndMarker(producerId, BatchHeader.producerEpoch(batches, at), coordinatorEpoch, true);
        addAbort(abort, Math.max(RecordBatch.NO_TIMESTAMP, BatchHeader.maxTimestamp(batches, at)));
        return at + size;
    }

    /// Aborts the producer's open transaction at the end of the log. Does nothing if it has none.
    void abort(long producerId, long timestampMs) {
        producers
                .epochOfTransaction(producerId)
                .ifPresent(epoch -> addAbort(new EndMarker(producerId, epoch, 0, true), timestampMs));
        flush();
    }

    private void addAbort(EndMarker abort, long timestampMs) {
        ByteBuffer batch = abort.batch(producers.began(abort, end), timestampMs);
        BatchHeader.assign(batch, end, leaderEpoch);
        add(batch, end + 1);
    }

    /// One write goes to one segment, whose index has 31 bits for an offset.
    private void add(ByteBuffer batches, long endOffset) {
        if (endOffset - writtenEnd > GapBatch.MAX_OFFSETS) flush();
        pending.add(batches);
        end = endOffset;
    }

    private void flush() {
        if (pending.isEmpty()) return;
        log.accept(pending.size() == 1 ? pending.getFirst() : joined());
        pending.clear();
        writtenEnd = end;
    }

    private ByteBuffer joined() {
        ByteBuffer all = ByteBuffer.allocate(
                pending.stream().mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer part : pending) all.put(part);
        return all.flip();
    }
}
