package io.chronik.simulator.features;

import io.chronik.log.cleaner.Compaction;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.Partition;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;

/// Replaces a node's compaction thread, and tells the model how far records may be gone.
record Cleaner(Cluster cluster, SeededRandom chance) {
    static final int MAX_RUN_MS = 14;

    /// On the replica's lane. It leaves the records from `keptOffset` on alone.
    void compact(Replica replica, long keptOffset) {
        Partition partition = replica.partition();
        int index = replica.partitionIndex();
        partition.compaction().prepare(keptOffset).ifPresent(compaction -> {
            cluster.oracle()
                    .onCompacting(index, Math.min(keptOffset, partition.view().lastStableOffset()));
            runStep(replica, compaction);
        });
    }

    private void runStep(Replica replica, Compaction compaction) {
        Partition partition = replica.partition();
        int index = replica.partitionIndex();
        replica.running().process().afterMs(chance.between(0, MAX_RUN_MS), () -> {
            compaction.run();
            onLane(replica, () -> {
                long savedBytes = partition.compaction().complete(compaction);
                cluster.trace(
                        "%s: compaction saves %d bytes: %s",
                        replica, savedBytes, partition.view().log().compactionLevel());
                cluster.oracle().onCompacting(index, partition.view().log().cleanEndOffset());
                if (savedBytes > 0 && !cluster.topics().isData(index))
                    cluster.reached().add(Milestone.COORDINATOR_COMPACTED);
                if (compaction.hasNextStep()) runStep(replica, compaction);
            });
        });
    }

    void onLane(Replica replica, Runnable event) {
        replica.partition().lane().execute(() -> {
            try {
                event.run();
            } catch (LogFailure | LogDamaged failure) {
                cluster.trace("%s: %s", replica, failure);
            }
        });
    }
}
