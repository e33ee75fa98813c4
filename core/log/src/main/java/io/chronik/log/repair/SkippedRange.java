package io.chronik.log.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/// The batches that stand for offsets whose records are given up: empty ones, and a marker for each transaction
/// that began before them and ended among them. The transaction index tells which of those were aborted. If it was
/// built without these offsets, the outcome is unknown, and they are all aborted. Reads the whole log.
final class SkippedRange {
    private record Open(short epoch, long firstOffset, int lastSequence) {}

    private final LogState log;
    private final long fromOffset;
    private final long toOffset;

    /// Keyed by producer id: the transactions that are open at `fromOffset`.
    private final Map<Long, Open> open = new TreeMap<>();

    /// Keyed by producer id: whether such a transaction goes on after the range, if the later batches show it.
    private final Map<Long, Boolean> continues = new HashMap<>();

    /// The producers whose first batch after the range has been read.
    private final Set<Long> resumed = new HashSet<>();

    SkippedRange(LogState log, long fromOffset, long toOffset) {
        this.log = log;
        this.fromOffset = fromOffset;
        this.toOffset = toOffset;
    }

    Patch patch() throws IOException {
        findTransactions();
        NavigableMap<Long, ByteBuffer> markers = markers();
        ByteBufferOutputStream batches = new ByteBufferOutputStream(BatchHeader.SIZE);
        for (long offset = fromOffset; offset < toOffset; ) {
            int epoch = log.epochs().epochAt(offset).orElse(0);
            long end = Math.min(
                    log.epochs().nextStartAbove(offset),
                    Objects.requireNonNullElse(markers.higherKey(offset), toOffset));
            ByteBuffer batch = markers.getOrDefault(offset, GapBatch.of(offset, end, epoch));
            BatchHeader.assign(batch, offset, epoch);
            offset = BatchHeader.lastOffset(batch, 0) + 1;
            batches.write(batch);
        }
        return new Patch(fromOffset, toOffset, batches.buffer().flip());
    }

    private void findTransactions() throws IOException {
        for (int i = 0; i < log.segments().size(); i++) {
            try (BatchCursor cursor = log.cursor(i)) {
                while (cursor.next()) {
                    if (cursor.baseOffset() >= fromOffset && continues.size() == open.size()) return;
                    if (cursor.hole() != null || !BatchHeader.isTransactional(cursor.header(), 0)) continue;
                    if (cursor.baseOffset() < fromOffset) onEarlier(cursor.header());
                    else onLater(cursor.header());
                }
            }
        }
    }

    private void onEarlier(ByteBuffer header) {
        long producerId = BatchHeader.producerId(header, 0);
        if (BatchHeader.isControl(header, 0)) open.remove(producerId);
        else
            open.merge(
                    producerId,
                    new Open(
                            BatchHeader.producerEpoch(header, 0),
                            BatchHeader.baseOffset(header, 0),
                            BatchHeader.lastSequence(header, 0)),
                    (first, last) -> new Open(first.epoch, first.firstOffset, last.lastSequence));
    }

    private void onLater(ByteBuffer header) {
        long producerId = BatchHeader.producerId(header, 0);
        Open transaction = open.get(producerId);
        if (transaction == null) return;
        EndMarker.Written marker = EndMarker.read(header, 0);
        if (marker != null) {
            EndMarker.Began began = marker.began();
            // Under transaction version 1, this commit may be that of the next transaction after a lost abort.
            boolean mayBeNext = isUnseen() && marker.marker().producerEpoch() != transaction.epoch + 1;
            continues.putIfAbsent(
                    producerId, began == null ? !mayBeNext : began.firstOffset() <= transaction.firstOffset);
        } else if (BatchHeader.producerEpoch(header, 0) > transaction.epoch) continues.putIfAbsent(producerId, false);
        else if (resumed.add(producerId)
                && BatchHeader.baseSequence(header, 0) - 1L - transaction.lastSequence == toOffset - fromOffset)
            continues.putIfAbsent(producerId, true); // Its own records fill the range.
    }

    private boolean isUnseen() {
        return log.seenFrom(fromOffset) > fromOffset;
    }

    private NavigableMap<Long, ByteBuffer> markers() throws IOException {
        NavigableMap<Long, ByteBuffer> markers = new TreeMap<>();
        SegmentIndex index = log.files().indexes().of(log.segments().get(log.indexOf(fromOffset)));
        index.aborted().markers(fromOffset, toOffset).forEach((offset, abort) -> {
            Open aborted = abort.getValue().firstOffset() < fromOffset ? open.remove(abort.getKey()) : null;
            if (aborted != null) markers.put(offset, marker(abort.getKey(), aborted, abort.getValue()));
        });
        boolean unseen = isUnseen();
        long offset = fromOffset;
        for (var entry : open.entrySet()) {
            Open transaction = entry.getValue();
            boolean stillOpen = !unseen && log.isInTransaction(entry.getKey(), transaction.epoch);
            if (continues.getOrDefault(entry.getKey(), stillOpen)) continue;
            while (markers.containsKey(offset)) offset++;
            if (offset == toOffset) break;
            markers.put(
                    offset,
                    marker(
                            entry.getKey(),
                            transaction,
                            unseen ? new EndMarker.Began(transaction.firstOffset, 0) : null));
        }
        return markers;
    }

    private static ByteBuffer marker(long producerId, Open transaction, EndMarker.@Nullable Began aborted) {
        return new EndMarker(producerId, transaction.epoch, 0, aborted != null)
                .batch(aborted, RecordBatch.NO_TIMESTAMP);
    }
}
