package io.chronik.server.scrub;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.repair.ReplicaComparison;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.fetch.Dispute;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the replicas of the partitions whose leader contradicts this node's committed records, without waiting for
/// a scrub. It has a thread only meanwhile. Thread-safe.
final class EpochDisputes {
    private static final Logger LOG = LoggerFactory.getLogger(EpochDisputes.class);

    private final Supplier<List<ReadOnlyReplica>> disputed;
    private final ReplicaComparison comparison;
    private final AtomicBoolean running = new AtomicBoolean();

    EpochDisputes(PartitionRegistry registry, ReplicaComparison comparison) {
        this.disputed = registry.selection(view -> view.dispute().orElse(null) instanceof Dispute.End);
        this.comparison = comparison;
    }

    /// Does not block.
    void settle() {
        List<ReadOnlyReplica> due = disputed.get();
        if (due.isEmpty() || !running.compareAndSet(false, true)) return;
        Thread.ofPlatform().name("chronik-disputes").daemon().start(() -> {
            try {
                due.forEach(this::settle);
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
