package io.chronik.it.years;

import java.io.IOException;
import java.time.Duration;

/// One application of the cluster, with a model of what it must see. Each step calls these methods in their order.
/// Different workloads run at the same time, and the clock moves only between the calls.
///
/// Clients live through all steps and rely on their own retries, so any exception fails the test.
interface Workload extends AutoCloseable {
    /// For periodic checks of the nodes, the longest of which comes every hour.
    Duration SLACK = Duration.ofHours(2);

    /// Fails while something is there that has expired. It is repeated, with minutes passing in between.
    default void checkExpired() throws IOException {}

    /// Begins what the step's event interrupts.
    default void beforeEvent() {}

    void work() throws IOException;

    /// Reads the records of the topics that each node leads in turn.
    default void checkRecords() {}

    /// Some minutes after the work.
    default void check() throws IOException {}

    /// Once, after the last step.
    default void checkAtEnd() throws IOException {}

    @Override
    default void close() {}
}
