package io.chronik.log.epoch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The first offset of each leader epoch in a log, which Kafka calls the leader epoch cache (KIP-101). Epochs and
/// offsets are both strictly ascending. Immutable.
public record LeaderEpochHistory(List<Start> starts) {
    public static final LeaderEpochHistory EMPTY = new LeaderEpochHistory(List.of());
    private static final Comparator<Start> BY_OFFSET = Comparator.comparingLong(Start::startOffset);

    public record Start(int epoch, long startOffset) {}

    public LeaderEpochHistory {
        starts = List.copyOf(starts);
    }

    public int lastEpoch() {
        return starts.isEmpty()
                ? RecordBatch.NO_PARTITION_LEADER_EPOCH
                : starts.getLast().epoch();
    }

    /// Adds `epoch` at `startOffset`, and drops earlier epochs that have no records. An epoch that is not newer
    /// than the last one is ignored.
    public LeaderEpochHistory begin(int epoch, long startOffset) {
        if (epoch <= lastEpoch()) return this;
        List<Start> next = new ArrayList<>(before(startOffset).starts);
        next.add(new Start(epoch, startOffset));
        return new LeaderEpochHistory(next);
    }

    /// Drops the epochs that start at or above `endOffset`.
    public LeaderEpochHistory before(long endOffset) {
        if (starts.isEmpty() || starts.getLast().startOffset < endOffset) return this;
        return new LeaderEpochHistory(
                starts.stream().filter(start -> start.startOffset < endOffset).toList());
    }

    /// Drops the epochs that end at or below `startOffset`. The epoch that contains that offset now starts there.
    public LeaderEpochHistory from(long startOffset) {
        if (starts.isEmpty() || starts.getFirst().startOffset >= startOffset) return this;
        List<Start> kept = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            Start start = starts.get(i);
            boolean endsBelow = i + 1 < starts.size() && starts.get(i + 1).startOffset <= startOffset;
            if (!endsBelow) kept.add(new Start(start.epoch, Math.max(startOffset, start.startOffset)));
        }
        return new LeaderEpochHistory(kept);
    }

    public EpochEnd endOf(int epoch, long logEndOffset) {
        if (epoch == RecordBatch.NO_PARTITION_LEADER_EPOCH || epoch > lastEpoch()) return EpochEnd.UNDEFINED;
        if (epoch == lastEpoch()) return new EpochEnd(epoch, logEndOffset);
        int floor = epoch;
        for (Start start : starts) {
            if (start.epoch > epoch) return new EpochEnd(floor, start.startOffset);
            floor = start.epoch;
        }
        throw new IllegalStateException("no epoch above " + epoch + " in " + starts);
    }

    public OptionalInt epochAt(long offset) {
        OptionalInt found = OptionalInt.empty();
        for (Start start : starts) {
            if (start.startOffset > offset) break;
            found = OptionalInt.of(start.epoch);
        }
        return found;
    }

    /// The first offset above `offset` at which an epoch starts, or `Long.MAX_VALUE`.
    public long nextStartAbove(long offset) {
        for (Start start : starts) if (start.startOffset > offset) return start.startOffset;
        return Long.MAX_VALUE;
    }

    /// This history with the batches of `found`, which start in [fromOffset, toOffset), instead of its own there.
    public LeaderEpochHistory with(LeaderEpochHistory found, long fromOffset, long toOffset) {
        LeaderEpochHistory all = before(fromOffset);
        for (Start start : found.starts) all = all.begin(start.epoch, start.startOffset);
        for (Start start : from(toOffset).starts) all = all.begin(start.epoch, start.startOffset);
        return all;
    }

    /// The epochs that start at or above `offset`.
    public LeaderEpochHistory startingFrom(long offset) {
        if (starts.isEmpty() || starts.getLast().startOffset < offset) return EMPTY;
        return new LeaderEpochHistory(starts.subList(indexFrom(offset), starts.size()));
    }

    /// Adds the epochs of `source` for the offsets [fromOffset, toOffset), which have no batch and follow all that this
    /// history covers. The batch behind them has `nextEpoch`.
    public LeaderEpochHistory withGap(LeaderEpochHistory source, long fromOffset, long toOffset, int nextEpoch) {
        if (fromOffset >= toOffset) return this;
        LeaderEpochHistory all = this;
        for (int i = source.indexFrom(fromOffset); i < source.starts.size(); i++) {
            Start start = source.starts.get(i);
            if (start.startOffset >= toOffset || start.epoch > nextEpoch) break;
            all = all.begin(start.epoch, start.startOffset);
        }
        return all;
    }

    private int indexFrom(long offset) {
        int found = Collections.binarySearch(starts, new Start(0, offset), BY_OFFSET);
        return found >= 0 ? found : -found - 1;
    }

    /// Gives each offset the later of its epochs here and in `other`, a history of the same log. A copy that has missed
    /// the start of an epoch has too early an epoch there, and never too late a one.
    public LeaderEpochHistory mergedWith(LeaderEpochHistory other) {
        List<Start> merged = new ArrayList<>();
        for (Start start : Stream.concat(starts.stream(), other.starts.stream())
                .sorted(BY_OFFSET)
                .toList()) {
            if (!merged.isEmpty() && merged.getLast().epoch >= start.epoch) continue;
            if (!merged.isEmpty() && merged.getLast().startOffset == start.startOffset) merged.removeLast();
            merged.add(start);
        }
        return new LeaderEpochHistory(merged);
    }
}
