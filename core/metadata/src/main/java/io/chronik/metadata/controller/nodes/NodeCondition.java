package io.chronik.metadata.controller.nodes;

import java.util.List;

/// What a node has found out about itself.
///
/// @param diskDelayMs how long its disk takes for a write and fsync, or has taken so far
/// @param lowOnSpace whether its disk is full or nearly so
/// @param unreachable the nodes that do not respond to it
public record NodeCondition(Impairment impairment, int diskDelayMs, boolean lowOnSpace, List<Integer> unreachable) {
    public static final NodeCondition GOOD = new NodeCondition(Impairment.NONE, 0, false, List.of());

    /// How many times faster a disk must be than a slow one, to be worth a hand-over.
    private static final long FASTER = 4;

    public NodeCondition {
        unreachable = List.copyOf(unreachable);
    }

    /// Whether this node would do the work of `other` clearly better.
    boolean isBetterThan(NodeCondition other) {
        return impairment == Impairment.NONE
                && switch (other.impairment) {
                    case DISK_SLOW -> FASTER * diskDelayMs <= other.diskDelayMs;
                    case DISK_FULL -> !lowOnSpace;
                    case NONE, DISK_UNWRITABLE, METADATA_STALE, UNREACHABLE -> true;
                };
    }
}
