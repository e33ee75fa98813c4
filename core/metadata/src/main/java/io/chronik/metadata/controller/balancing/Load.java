package io.chronik.metadata.controller.balancing;

import java.util.List;

/// Something that partitions put on nodes, and that the [Equalizer] can pass from one node to another.
interface Load {
    /// The nodes that carry one unit each for `partition`.
    List<Integer> holders(PlannedPartition partition);

    /// Whether `from` holds a unit that may go to `to`.
    boolean canMove(PlannedPartition partition, int from, int to);

    /// Whether a possible move should be chosen before all others.
    boolean isPreferred(PlannedPartition partition, int from, int to);

    /// The opposite move undoes it.
    void move(PlannedPartition partition, int from, int to);
}
