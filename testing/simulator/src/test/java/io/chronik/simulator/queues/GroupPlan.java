package io.chronik.simulator.queues;

import io.chronik.simulator.Feature;
import io.chronik.simulator.Scenario;
import io.chronik.simulator.environment.SeededRandom;

/// What happens to the share group of a seed. The cluster's topics depend on it.
///
/// @param hasMembers whether the group coordinator runs the group. Otherwise the workers never pause, so that more of
///     their work meets faults.
public record GroupPlan(boolean hasMembers, boolean resets, boolean addsPartition) {
    /// `docs/contributing/simulation.md` has the reasons for the features that rule something out.
    public static GroupPlan of(Scenario scenario) {
        SeededRandom chance = new SeededRandom(scenario.seed(), "share group plan");
        if (!scenario.hasAny(Feature.QUEUE) || !chance.percent(40)) return new GroupPlan(false, false, false);
        boolean mayGrow = !scenario.hasAny(
                Feature.MEMBERS, Feature.TIERS, Feature.GROWTH, Feature.TRASH, Feature.STANDBY, Feature.RECOVERY);
        return new GroupPlan(
                true, chance.percent(80) && !scenario.hasAny(Feature.TRASH), chance.percent(40) && mayGrow);
    }
}
