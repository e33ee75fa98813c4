package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.oracle.SimulationFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A share partition through its resets. Each reset begins a generation, in which nothing has happened to any record.
/// A leader works in the generation whose state it has read, so one that misses a reset stays in an earlier one.
///
/// Q17: only a requested reset begins a generation, and an acknowledged one has begun one at its offset. A request
/// that has timed out can take effect at any time. The generation delivers no record below its offset, and Q1 and Q11
/// demand all others.
final class Generations {
    private final List<ModelPartition> all = new ArrayList<>();

    /// Of each generation. Empty until the first state is committed.
    private final List<Integer> stateEpochs = new ArrayList<>();

    private final Set<Long> requestedOffsets = new HashSet<>();

    Generations(ModelPartition first) {
        all.add(first);
    }

    List<ModelPartition> all() {
        return all;
    }

    ModelPartition latest() {
        return all.getLast();
    }

    /// The record at `offset` in each generation. Empty for a marker, and for an offset that is not committed.
    List<ModelRecord> at(long offset) {
        return all.stream()
                .flatMap(generation -> Stream.ofNullable(generation.at(offset)))
                .toList();
    }

    boolean hasState() {
        return !stateEpochs.isEmpty();
    }

    ModelPartition of(int stateEpoch) {
        int number = stateEpochs.indexOf(stateEpoch);
        if (number < 0) throw new SimulationFailure("Q17: a leader reads the uncommitted state epoch " + stateEpoch);
        return all.get(number);
    }

    /// The one whose state `node` has read last. A node responds in the event in which it acquires, so its records are
    /// of this one.
    ModelPartition loadedBy(ObservedProcess node) {
        Tenure tenure = node.tenure(latest().index);
        return tenure == null ? latest() : tenure.generation;
    }

    /// Returns what to call when the reset is acknowledged.
    Runnable onResetRequested(long offset) {
        requestedOffsets.add(offset);
        int countBefore = all.size();
        return () -> check(
                all.stream().skip(countBefore).anyMatch(generation -> generation.resetOffset == offset),
                "Q17: the reset of partition %d to %d is acknowledged, and not stored",
                latest().index,
                offset);
    }

    /// A snapshot of the state is committed.
    void onSnapshot(int stateEpoch, long startOffset, int deadFetchCount) {
        if (hasState() && stateEpoch == stateEpochs.getLast()) return;
        if (hasState()) {
            check(
                    stateEpoch > stateEpochs.getLast() && requestedOffsets.contains(startOffset),
                    "Q17: partition %d is reset to %d in state epoch %d, after %s",
                    latest().index,
                    startOffset,
                    stateEpoch,
                    stateEpochs);
            all.add(latest().resetTo(startOffset, deadFetchCount));
        }
        stateEpochs.add(stateEpoch);
    }

    /// Whether some reset has passed over `offset`.
    boolean hasSkipped(long offset) {
        return all.stream().anyMatch(generation -> offset < generation.resetOffset);
    }
}
