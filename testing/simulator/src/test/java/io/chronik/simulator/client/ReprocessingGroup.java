package io.chronik.simulator.client;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;

/// A group that reads the first partition. Now and then its operator moves its offset back, or deletes it.
public final class ReprocessingGroup implements Activity {
    private final Cluster cluster;
    private final SeededRandom chance;
    private final GroupAdmin admin;
    private final boolean isEverDeleted;
    private long position;
    private boolean isStopped;
    private boolean isIdle;

    public ReprocessingGroup(Cluster cluster, boolean isEverDeleted) {
        this.cluster = cluster;
        this.chance = cluster.chance("reprocessing group");
        this.admin = new GroupAdmin(cluster, chance, "reprocessing");
        this.isEverDeleted = isEverDeleted;
    }

    @Override
    public void start() {
        cluster.time().afterMs(chance.between(1, 200), this::step);
    }

    private void step() {
        if (isStopped) isIdle = true;
        else if (isEverDeleted && chance.percent(15)) {
            position = 0;
            admin.delete(this::start);
        } else {
            long endOffset = cluster.oracle().committedEndOffset(0);
            position = chance.percent(20) ? chance.between(0, position) : chance.between(position, endOffset);
            admin.commit(position, this::start);
        }
    }

    @Override
    public void stopClients() {
        isStopped = true;
    }

    @Override
    public void settle() {
        cluster.awaitThat("G4: an offset cannot be changed", () -> isIdle);
    }
}
