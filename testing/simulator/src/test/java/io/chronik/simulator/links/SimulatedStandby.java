package io.chronik.simulator.links;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.ReprocessingGroup;
import io.chronik.simulator.environment.SeededRandom;

/// A second cluster mirrors this one, and takes over: by force during the faults, or as planned at the end. In half of
/// the seeds the clients then fail back. A link never merges logs, so a third cluster stands for the emptied primary.
public final class SimulatedStandby implements Activity {
    private final Cluster primary;
    private final SeededRandom chance;
    private final Standby standby;
    private final ReprocessingGroup group;

    public SimulatedStandby(Cluster primary) {
        this.primary = primary;
        this.chance = primary.chance("failover");
        // Such a link does not delete the offsets that it has forgotten.
        boolean forgetsCopies = chance.percent(25);
        this.standby = new Standby(new Site(primary), forgetsCopies, primary.reached());
        this.group = new ReprocessingGroup(primary, !forgetsCopies);
    }

    @Override
    public void start() {
        group.start();
        standby.start();
        int faultsMs = primary.scenario().faultsMs();
        if (chance.percent(70)) primary.time().afterMs(chance.between(faultsMs / 3, faultsMs), standby::failOver);
    }

    @Override
    public void endFaults() {
        standby.endFaults();
    }

    @Override
    public void stopClients() {
        group.stopClients();
    }

    @Override
    public void settle() {
        group.settle();
    }

    @Override
    public void finish() {
        standby.promote();
        standby.awaitPromotion();
        primary.nodes().forEach(SimulatedNode::powerCut);
        if (chance.percent(50)) failBack();
        else standby.comeToRest();
    }

    private void failBack() {
        Standby emptied = standby.newStandby();
        emptied.start();
        primary.runFor(chance.between(200, 800));
        if (chance.percent(25)) emptied.failOver();
        standby.comeToRest();
        emptied.promote();
        primary.runFor(chance.between(0, 300));
        emptied.endFaults();
        emptied.awaitPromotion();
        emptied.comeToRest();
        primary.reached().add(FailoverCase.FAILED_BACK);
    }
}
