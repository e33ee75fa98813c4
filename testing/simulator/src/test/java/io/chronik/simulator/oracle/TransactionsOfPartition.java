package io.chronik.simulator.oracle;

import io.chronik.simulator.client.SimulatedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The transactions in one partition's committed data: which batches belong together, and the outcome of each.
final class TransactionsOfPartition {
    /// Of one producer, up to its next marker. `of` is null where nobody knows what was sent.
    static final class Run {
        final @Nullable SimulatedTransaction of;
        final long producerId;
        final List<Batch> batches = new ArrayList<>();

        /// Long.MAX_VALUE until there is one.
        long markerOffset = Long.MAX_VALUE;

        boolean committed;

        Run(long producerId, @Nullable SimulatedTransaction of) {
            this.producerId = producerId;
            this.of = of;
        }

        @Override
        public String toString() {
            return "producer " + producerId + " with " + batches + " (" + of + ")";
        }
    }

    private final Map<Long, Run> open = new TreeMap<>();

    /// In the order of their markers.
    private final List<Run> ended = new ArrayList<>();

    private final Map<Long, Run> byBaseOffset = new TreeMap<>();

    Run add(Batch batch, @Nullable SimulatedTransaction of) {
        Run run = open.computeIfAbsent(batch.producerId(), id -> new Run(id, of));
        run.batches.add(batch);
        byBaseOffset.put(batch.baseOffset(), run);
        return run;
    }

    /// Null when the marker ends nothing.
    @Nullable
    Run end(Batch marker) {
        Run run = open.remove(marker.producerId());
        if (run == null) return null;
        run.markerOffset = marker.baseOffset();
        run.committed = marker.kind() == Batch.Kind.COMMIT;
        ended.add(run);
        return run;
    }

    boolean isOpen(long producerId) {
        return open.containsKey(producerId);
    }

    Map<Long, Run> open() {
        return open;
    }

    List<Run> ended() {
        return ended;
    }

    /// Whether readers of committed records may be shown `batch`, or may not be.
    boolean allows(Batch batch, boolean shown) {
        Run run = byBaseOffset.get(batch.baseOffset());
        return run != null && (run.markerOffset == Long.MAX_VALUE || run.committed == shown);
    }

    /// The first record from `startOffset` on whose transaction has not ended below `highWatermark`, or that. Those
    /// of the producers in `endedHere` have.
    long stableEnd(long startOffset, long highWatermark, Set<Long> endedHere) {
        long end = highWatermark;
        for (Run run : open.values()) {
            if (!endedHere.contains(run.producerId)) end = Math.min(end, firstFrom(run, startOffset));
        }
        for (int i = ended.size() - 1; i >= 0 && ended.get(i).markerOffset >= highWatermark; i--) {
            Run run = ended.get(i);
            if (!endedHere.contains(run.producerId)) end = Math.min(end, firstFrom(run, startOffset));
        }
        return end;
    }

    private static long firstFrom(Run run, long startOffset) {
        for (Batch batch : run.batches) {
            if (batch.endOffset() > startOffset) return Math.max(startOffset, batch.baseOffset());
        }
        return Long.MAX_VALUE;
    }
}
