package io.chronik.simulator.links;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.oracle.History;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// A cluster, and all that it has committed.
///
/// @param inherited by group, the offsets with which the cluster was promoted
record Site(Cluster cluster, History history, Map<String, Long> inherited) {
    /// Before the nodes start.
    Site(Cluster cluster) {
        this(cluster, new History(cluster), new TreeMap<>());
    }

    /// What a `read_committed` consumer of a partition gets, if nothing is deleted or compacted.
    NavigableMap<Long, SimpleRecord> visible(int index) {
        return history.visibleBelow(index, History.OPEN);
    }

    boolean mayHaveRemoved(int index, long offset) {
        return offset < cluster.oracle().startOffset(index) || cluster.oracle().mayBeCompacted(index, offset);
    }
}
