package io.chronik.simulator;

/// What a [Feature] adds to a run. Its constructor configures the topics and the nodes, which have not started yet.
/// The [Simulation] calls each method on all activities before it calls the next one.
public interface Activity {
    /// Schedules clients, operators and faults.
    void start();

    default void endFaults() {}

    /// Runs the cluster until the clients are served again; see [Cluster#await].
    default void awaitProgress() {}

    default void stopClients() {}

    /// Runs the cluster until the background work is finished, and checks the result.
    default void settle() {}

    /// The model has accepted the cluster at rest. A last experiment may disturb it again.
    default void finish() {}
}
