package io.chronik.kubernetes;

/// A pod of the StatefulSet.
///
/// @param id its ordinal, which is its node's id
/// @param isOutdated whether it must restart to get the StatefulSet's current template
record Pod(int id, String uid, State state, boolean isOutdated, Hold hold) {
    enum State {
        TERMINATING,
        /// The pod's container is not running.
        DOWN,
        UNREADY,
        READY,
        /// It has been ready for `minReadySeconds`.
        AVAILABLE
    }

    /// Why the pod may not be evicted. The chart's disruption budgets select by this label.
    enum Hold {
        NONE,
        NEEDED,
        /// The pod is held as for `NEEDED`, while the cluster is scaled. The budgets of an earlier chart, which a
        /// rollback brings back, tell the two apart.
        SCALING
    }

    boolean isReady() {
        return state == State.READY || state == State.AVAILABLE;
    }
}
