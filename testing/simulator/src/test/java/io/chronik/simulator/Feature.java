package io.chronik.simulator;

import io.chronik.metadata.MetadataVersions;
import io.chronik.simulator.backups.SimulatedBackups;
import io.chronik.simulator.client.GroupMembers;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.features.Absences;
import io.chronik.simulator.features.Calendar;
import io.chronik.simulator.features.CompactedTopics;
import io.chronik.simulator.features.FullDisks;
import io.chronik.simulator.features.Growth;
import io.chronik.simulator.features.LostMajority;
import io.chronik.simulator.features.NewReplicas;
import io.chronik.simulator.features.PolicyChanges;
import io.chronik.simulator.features.TrashOperator;
import io.chronik.simulator.features.UncleanElections;
import io.chronik.simulator.features.Upgrade;
import io.chronik.simulator.links.SimulatedLink;
import io.chronik.simulator.links.SimulatedStandby;
import io.chronik.simulator.queues.SimulatedQueue;
import io.chronik.simulator.tiers.SimulatedTiers;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// What a seed can add to a cluster that has idempotent producers and faults. Activities start in this order.
public enum Feature {
    GROUPS(25, Cluster::groups),
    TRANSACTIONS(35, Cluster::transactions),
    MEMBERS(12, GroupMembers::new),
    TIERS(28, SimulatedTiers::new),
    QUEUE(14, SimulatedQueue::new),
    LINK(14, SimulatedLink::new),
    COMPACTION(60, CompactedTopics::new),
    POLICY_CHANGES(60, PolicyChanges::new),
    NEW_REPLICAS(50, NewReplicas::new),
    GROWTH(6, Growth::new),
    TRASH(15, TrashOperator::new),
    ABSENCES(45, Absences::new),
    UNCLEAN_ELECTIONS(12, UncleanElections::new),
    FULL_DISKS(15, FullDisks::new),
    CALENDAR(2, Calendar::new),
    UPGRADE(30, Upgrade::new),
    BAD_MACHINE(25, Cluster::badMachine),
    BACKUPS(40, SimulatedBackups::new),
    STANDBY(3, SimulatedStandby::new),
    RECOVERY(6, LostMajority::new);

    /// Of the free seeds.
    final int percent;

    @SuppressWarnings("ImmutableEnumChecker") // A reference to a constructor or an accessor has no state.
    final Function<Cluster, Activity> activity;

    Feature(int percent, Function<Cluster, Activity> activity) {
        this.percent = percent;
        this.activity = activity;
    }

    /// The features that the model cannot judge beside this one. `docs/contributing/simulation.md` has the reasons.
    List<Feature> excluded() {
        return switch (this) {
            case LINK -> List.of(TIERS, QUEUE);
            case UNCLEAN_ELECTIONS -> List.of(TIERS, QUEUE, LINK);
            case CALENDAR ->
                List.of(
                        MEMBERS,
                        TIERS,
                        QUEUE,
                        LINK,
                        COMPACTION,
                        POLICY_CHANGES,
                        ABSENCES,
                        UNCLEAN_ELECTIONS,
                        FULL_DISKS);
            case STANDBY -> List.of(TIERS, LINK, GROWTH, TRASH, UNCLEAN_ELECTIONS, CALENDAR);
            case RECOVERY ->
                List.of(BACKUPS, LINK, STANDBY, TRASH, UNCLEAN_ELECTIONS, FULL_DISKS, CALENDAR, BAD_MACHINE);
            default -> List.of();
        };
    }

    /// The oldest metadata version with which the feature keeps its guarantees.
    short oldestVersion() {
        return switch (this) {
            case QUEUE -> MetadataVersions.QUEUES;
            case TIERS -> MetadataVersions.TIERS;
            case BACKUPS -> MetadataVersions.BACKUP_CUTS;
            case BAD_MACHINE, ABSENCES, CALENDAR -> MetadataVersions.LONG_ABSENCES;
            default -> MetadataVersions.OPERATIONS;
        };
    }

    /// Its first number decides whether the seed has the feature.
    SeededRandom chance(long seed) {
        return new SeededRandom(seed, name().toLowerCase(Locale.ROOT));
    }
}
