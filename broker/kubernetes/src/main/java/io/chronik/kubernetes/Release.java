package io.chronik.kubernetes;

import java.util.NavigableMap;
import java.util.Set;

/// What Kubernetes has of the Helm release.
///
/// @param name that of the StatefulSet
/// @param replicas the wanted number of pods
/// @param restartsUnreplicated whether a restart may interrupt the partitions that never have a replica to spare
/// @param ownDrains the nodes whose drain a scale-down has started, and not an operator
/// @param status the last published one
record Release(
        String name,
        int replicas,
        NavigableMap<Integer, Pod> pods,
        boolean restartsUnreplicated,
        Set<Integer> ownDrains,
        String status) {
    /// The pods below this ordinal have bootstrapped the cluster, and are never removed.
    static final int INITIAL_VOTERS = 3;

    boolean isSurplus(int id) {
        return id >= Math.max(INITIAL_VOTERS, replicas);
    }

    boolean isReady() {
        return pods.size() == replicas && pods.values().stream().allMatch(Pod::isReady);
    }

    String podName(int id) {
        return name + "-" + id;
    }
}
