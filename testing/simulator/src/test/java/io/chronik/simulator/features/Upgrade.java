package io.chronik.simulator.features;

import io.chronik.metadata.MetadataVersions;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.client.Operator;

/// The cluster starts at an older metadata version, and the operator finalizes the newest, which each node learns at
/// its own time. In some seeds the faults end first, and the version stays.
public record Upgrade(Cluster cluster) implements Activity {
    public static final short NEWEST =
            MetadataVersions.OF_THIS_RELEASE.supported().newest();

    @Override
    public void start() {
        cluster.every(900, cluster.chance("finalization"), () -> {
            if (MetadataVersions.finalized(cluster.image()) < NEWEST) new Operator(cluster).finalizeVersion(NEWEST);
            else cluster.reached().add(Milestone.FINALIZED_UNDER_FAULTS);
        });
    }
}
