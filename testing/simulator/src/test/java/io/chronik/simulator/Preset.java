package io.chronik.simulator;

import static io.chronik.simulator.Feature.ABSENCES;
import static io.chronik.simulator.Feature.BAD_MACHINE;
import static io.chronik.simulator.Feature.CALENDAR;
import static io.chronik.simulator.Feature.COMPACTION;
import static io.chronik.simulator.Feature.GROUPS;
import static io.chronik.simulator.Feature.GROWTH;
import static io.chronik.simulator.Feature.TRANSACTIONS;

import io.chronik.simulator.machine.BadMachine;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The odds with which a seed draws its features. [#FREE] draws any, and the others concentrate on a few.
public enum Preset {
    FREE(2_000, 600),
    CLUSTER(3_000, 600),
    QUEUE(2_500, 125),
    TIERS(2_000, 200),
    COMBINED(2_000, 60),
    COMBINED_ABSENCE(2_000, 60),
    ABSENCE(3_000, 60),
    LINK(3_000, 100),
    BALANCING(4_500, 25),
    TRASH(3_000, 36),
    UNCLEAN(3_000, 60),
    SPACE(4_000, 60),
    RECOVERY(1_500, 50),
    TIERED_RECOVERY(1_500, 60),
    BACKUP(2_500, 60),
    STANDBY(2_000, 40);

    final int faultsMs;
    /// Enough to reach all cases that [SimulationTest] expects.
    final int seedCount;

    Preset(int faultsMs, int seedCount) {
        this.faultsMs = faultsMs;
        this.seedCount = seedCount;
    }

    static Preset named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    public Scenario draw(long seed) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Feature feature : Feature.values()) {
            // A free seed must not select a feature by a number that the feature uses for a setting.
            if (!feature.chance(this == FREE ? ~seed : seed).percent(percent(feature, seed))) continue;
            feature.excluded().forEach(features::remove);
            features.add(feature);
        }
        if (!features.contains(COMPACTION)) features.remove(Feature.POLICY_CHANGES);
        if (!features.contains(Feature.TIERS)) features.remove(Feature.BACKUPS);
        return new Scenario(this, seed, features);
    }

    private int percent(Feature feature, long seed) {
        boolean isBad = seed >= BadMachine.FIRST_SEED;
        if (feature == BAD_MACHINE && this != FREE) return isBad ? 100 : 0;
        Map<Feature, Integer> odds = switch (this) {
            case FREE -> Map.of(feature, feature.percent);
            case CLUSTER -> Map.of(GROUPS, 20, TRANSACTIONS, 20, COMPACTION, isBad ? 30 : 0);
            case QUEUE -> Map.of(Feature.QUEUE, 100, TRANSACTIONS, 20, COMPACTION, 20);
            case TIERS -> Map.of(Feature.TIERS, 100, TRANSACTIONS, 35);
            case COMBINED, COMBINED_ABSENCE ->
                Map.of(
                        Feature.QUEUE,
                        100,
                        Feature.TIERS,
                        100,
                        TRANSACTIONS,
                        35,
                        Feature.TRASH,
                        30,
                        ABSENCES,
                        this == COMBINED ? 0 : 100);
            case ABSENCE -> Map.of(CALENDAR, 100, GROUPS, 60, TRANSACTIONS, 60);
            case LINK -> Map.of(Feature.LINK, 100);
            case BALANCING -> Map.of(GROWTH, 100, GROUPS, 20, TRANSACTIONS, 20);
            case TRASH -> Map.of(Feature.TRASH, 100, TRANSACTIONS, 35);
            case UNCLEAN ->
                Map.of(
                        Feature.UNCLEAN_ELECTIONS,
                        100,
                        COMPACTION,
                        70,
                        TRANSACTIONS,
                        35,
                        Feature.NEW_REPLICAS,
                        40,
                        Feature.TRASH,
                        15);
            case SPACE ->
                Map.of(Feature.FULL_DISKS, 100, COMPACTION, 70, TRANSACTIONS, 25, Feature.TIERS, 15, ABSENCES, 30);
            case RECOVERY -> Map.of(Feature.RECOVERY, 100, GROUPS, 20, TRANSACTIONS, 20);
            case TIERED_RECOVERY -> Map.of(Feature.RECOVERY, 100, Feature.TIERS, 100, GROUPS, 20, TRANSACTIONS, 20);
            case STANDBY -> Map.of(Feature.STANDBY, 100, TRANSACTIONS, 85, GROUPS, 20, COMPACTION, 25);
            case BACKUP ->
                Map.of(
                        Feature.BACKUPS,
                        100,
                        Feature.TIERS,
                        100,
                        TRANSACTIONS,
                        85,
                        GROUPS,
                        25,
                        COMPACTION,
                        75,
                        Feature.POLICY_CHANGES,
                        30,
                        Feature.TRASH,
                        10,
                        ABSENCES,
                        15);
        };
        return odds.getOrDefault(feature, 0);
    }
}
