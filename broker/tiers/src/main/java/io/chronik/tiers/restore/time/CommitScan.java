package io.chronik.tiers.restore.time;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.restore.load.CopyReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// The commit markers around the end of one partition. [#agree] moves the ends of a topic's partitions back until each
/// transaction is committed in all of them or in none.
final class CommitScan implements CopyReader.BlockSink {
    /// Orders one producer's transactions, and is the same in all their markers. Version 2 gives each an epoch of its
    /// own. In version 1, the markers have the time of the decision.
    private record Serial(short epoch, long decidedMs) implements Comparable<Serial> {
        @Override
        public int compareTo(Serial other) {
            return epoch != other.epoch ? Short.compare(epoch, other.epoch) : Long.compare(decidedMs, other.decidedMs);
        }
    }

    private record Commit(long offset, long producerId, Serial serial) {}

    private static final BinaryOperator<Serial> FIRST = BinaryOperator.minBy(Comparator.naturalOrder());
    private static final BinaryOperator<Serial> LAST = BinaryOperator.maxBy(Comparator.naturalOrder());

    private final long fromOffset;
    private final int maxCommits;
    private final Map<Long, Short> openEpochs = new HashMap<>();

    /// The last `maxCommits` below the end.
    private final Deque<Commit> included = new ArrayDeque<>();

    private final Map<Long, Serial> lastForgotten = new HashMap<>();
    private final Map<Long, Serial> firstExcluded = new HashMap<>();
    private long endOffset;

    /// @param fromOffset part of a consistent cut, at which `open` are open
    CommitScan(long fromOffset, List<RemoteLog.OpenTransaction> open, long endOffset, int maxCommits) {
        this.fromOffset = fromOffset;
        this.endOffset = endOffset;
        this.maxCommits = maxCommits;
        open.forEach(transaction -> openEpochs.put(transaction.producerId(), transaction.producerEpoch()));
    }

    long endOffset() {
        return endOffset;
    }

    @Override
    public boolean accept(ByteBuffer batches, long blockEndOffset) {
        for (int at = batches.position();
                BatchHeader.isWhole(batches, at);
                at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (BatchHeader.lastOffset(batches, at) < fromOffset) continue;
            if (BatchHeader.isControl(batches, at)) onMarker(batches, at);
            else if (BatchHeader.isTransactional(batches, at))
                openEpochs.put(BatchHeader.producerId(batches, at), BatchHeader.producerEpoch(batches, at));
        }
        return true;
    }

    private void onMarker(ByteBuffer batches, int at) {
        long producerId = BatchHeader.producerId(batches, at);
        Short openEpoch = openEpochs.remove(producerId);
        EndMarker.Written written = EndMarker.read(batches, at);
        if (openEpoch == null || written == null || written.marker().aborts()) return;
        short epoch = written.marker().producerEpoch();
        Serial serial = new Serial(epoch, epoch > openEpoch ? 0 : BatchHeader.maxTimestamp(batches, at));
        if (written.offset() >= endOffset) firstExcluded.merge(producerId, serial, FIRST);
        else included.add(new Commit(written.offset(), producerId, serial));
        if (included.size() <= maxCommits) return;
        Commit oldest = included.removeFirst();
        lastForgotten.merge(oldest.producerId, oldest.serial, LAST);
    }

    /// If that takes more commits than a partition has remembered, all go back to where the scan began.
    static void agree(List<CommitScan> partitions) {
        Map<Long, Serial> excluded = new HashMap<>();
        for (CommitScan partition : partitions)
            partition.firstExcluded.forEach((producerId, serial) -> excluded.merge(producerId, serial, FIRST));
        for (boolean hasMoved = true; hasMoved; ) {
            hasMoved = false;
            for (CommitScan partition : partitions) hasMoved |= partition.exclude(excluded);
        }
        boolean isTooFar = partitions.stream()
                .flatMap(partition -> partition.lastForgotten.entrySet().stream())
                .anyMatch(last -> isExcluded(last.getKey(), last.getValue(), excluded));
        if (isTooFar) partitions.forEach(partition -> partition.endOffset = partition.fromOffset);
    }

    /// Ends before the first excluded commit, which excludes those behind it too.
    private boolean exclude(Map<Long, Serial> excluded) {
        Optional<Commit> first = included.stream()
                .filter(commit -> isExcluded(commit.producerId, commit.serial, excluded))
                .findFirst();
        if (first.isEmpty()) return false;
        endOffset = first.get().offset;
        while (!included.isEmpty() && included.getLast().offset >= endOffset) {
            Commit last = included.removeLast();
            excluded.merge(last.producerId, last.serial, FIRST);
        }
        return true;
    }

    private static boolean isExcluded(long producerId, Serial serial, Map<Long, Serial> excluded) {
        Serial first = excluded.get(producerId);
        return first != null && serial.compareTo(first) >= 0;
    }
}
