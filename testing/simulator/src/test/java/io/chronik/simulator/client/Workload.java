package io.chronik.simulator.client;

import org.apache.kafka.common.record.internal.SimpleRecord;

/// What the producers of a cluster write.
public interface Workload {
    Workload PLAIN = new Workload() {};

    /// While this is false, producers without transactions start no batch.
    default boolean wantsMore() {
        return true;
    }

    /// While this is true, no producer sends anything new, even in the middle of a transaction.
    default boolean isAway() {
        return false;
    }

    /// The records of a batch, with the values of `plain`.
    default SimpleRecord[] shape(SimpleRecord[] plain) {
        return plain;
    }
}
