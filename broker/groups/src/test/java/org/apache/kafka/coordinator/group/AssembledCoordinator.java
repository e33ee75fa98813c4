package org.apache.kafka.coordinator.group;

import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.server.util.timer.Timer;

/// Kafka's group coordinator on a runtime of the caller's. Its own builder always makes one with threads, and its
/// constructor is of this package. Only Kafka's types may occur here, because a mutant reloads Chronik's classes.
public final class AssembledCoordinator {
    private AssembledCoordinator() {}

    public static GroupCoordinator of(
            GroupCoordinatorConfig config,
            CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime,
            GroupCoordinatorMetrics metrics,
            GroupConfigManager configs,
            Persister persister,
            PartitionMetadataClient endOffsets,
            Timer timer,
            Time time) {
        return new GroupCoordinatorService(
                new LogContext(),
                config,
                runtime,
                metrics,
                configs,
                persister,
                timer,
                endOffsets,
                Optional.empty(),
                time);
    }
}
