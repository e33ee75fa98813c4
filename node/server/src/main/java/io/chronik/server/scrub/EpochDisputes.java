package io.chronik.server.scrub;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.repair.ReplicaComparison;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.fetch.Dispute;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the replicas of the partitions whose leader contradicts this node's committed records, without waiting for
/// a scrub. It has a thread only meanwhile. Thread-safe.
final class EpochDisputes {
    private static final Logger LOG = LoggerFactory.getLogger(EpochDisputes.class);

    private final PartitionRegistry registry;
    private final ReplicaComparison comparison;
    private final AtomicBoolean running = new AtomicBoolean();

    EpochDisputes(PartitionRegistry registry, ReplicaComparison comparison) {
        this.registry = registry;
        this.comparison = comparison;
    }

    /// Does not block.
    void settle() {
        boolean hasAny = registry.allReadOnly().stream()
                .anyMatch(partition -> partition.view().dispute().orElse(null) instanceof Dispute.End);
        if (!hasAny || !running.compareAndSet(false, true)) return;
        Thread.ofPlatform().name("chronik-disputes").daemon().start(() -> {
            try {
                registry.allReadOnly().forEach(this::settle);
            } finally {
                running.set(false);
            }
        });
    }

    private void settle(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        try {
            if (view.dispute().orElse(null) instanceof Dispute.End(long offset))
                comparison.settleEpochs(partition.id(), view, offset).join();
        } catch (LogFailure | LogDamaged failure) {
            LOG.atWarn()
                    .addKeyValue("partition", partition.id())
                    .setCause(failure)
                    .log("could not compare a replica with its leader; retrying");
        }
    }
}
