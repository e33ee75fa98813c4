package io.chronik.simulator.machine;

/// One kind of fault of the [BadMachine].
interface MachineFault {
    /// Schedules the faults, usually with `Cluster.every`.
    void start();

    /// Ends a fault that lasts. Damage stays, for the cluster to repair.
    default void stop() {}

    default boolean isRepaired() {
        return true;
    }
}
