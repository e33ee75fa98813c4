package io.chronik.bench.cases;

import io.chronik.bench.cases.Failovers.Fault;
import io.chronik.bench.cases.Failovers.Victim;
import io.chronik.bench.load.RawProducers.Shape;
import io.chronik.bench.scale.ScaleOptions;
import java.util.ArrayList;
import java.util.List;

/// The list of all cases. Those on the page fill RESULTS.md in one run, and the others run only when they are named.
public final class Cases {
    public static final String CHRONIK = "chronik";
    public static final String KAFKA = "kafka";
    public static final String KAFKA_FSYNC = "kafka-fsync";
    public static final List<String> BROKERS = List.of(CHRONIK, KAFKA, KAFKA_FSYNC);
    private static final List<String> BOTH = List.of(CHRONIK, KAFKA);
    private static final List<String> ALONE = List.of(CHRONIK);

    private static final int MANY_PARTITIONS = 10_000;

    public static final int QUIET_MINUTES = 60;

    public static final String SYNC_ONE = "sync-1-on-1";
    public static final String SYNC_MANY = "sync-64-on-1";

    private Cases() {}

    public static List<Case> all() {
        return all(QUIET_MINUTES, Tiers.FULL_GB, Queries.FULL_RECORDS, ScaleOptions.DEFAULT);
    }

    /// `quietMinutes` is how long the soaks last. The others are for [Tiers], [Queries] and [ScaleCases].
    public static List<Case> all(int quietMinutes, double tiersGb, int queryRecords, ScaleOptions scale) {
        List<Case> cases = new ArrayList<>();
        Tiers tiers = new Tiers(tiersGb);
        cases.addAll(page(tiers));
        Applications.addOthersTo(cases, BOTH, ALONE);
        cases.add(waitingProducers(SYNC_MANY, BROKERS, 64));
        TransactionLoads.addTo(cases, BOTH);
        SecuredLoads.addTo(cases, BOTH);
        QuotaLoads.addTo(cases, BOTH);
        Queues.addTo(cases, BOTH, ALONE);
        cases.add(new Case.Lifecycle("first-start", ALONE, 3, Lifecycles::firstStart));
        cases.add(new Case.Lifecycle("commands", ALONE, 5, Commands::measure));
        cases.add(new Case.Lifecycle("partitions-10000", ALONE, 3, ManyPartitions.oneTopic(MANY_PARTITIONS)));
        cases.add(new Case.Lifecycle("partitions-20000", ALONE, 5, ManyPartitions.oneTopic(2 * MANY_PARTITIONS)));
        cases.add(new Case.Lifecycle("partitions-1000", BOTH, 1, ManyPartitions.oneTopic(1000)));
        cases.add(new Case.Lifecycle("topics-1000", BOTH, 2, ManyPartitions.topics(1000)));
        cases.add(new Case.Lifecycle("idle-partitions", ALONE, 1, ManyPartitions.idle(2000)));
        cases.add(new Case.Lifecycle("recovery-10gib", ALONE, 2, Recoveries.ofGib(10)));
        cases.add(new Case.Lifecycle("recovery-1gib", BOTH, 2, Recoveries.ofGib(1)));
        RegistryCases.addTo(cases, ALONE);
        cases.add(new Case.Lifecycle(LinkAgainstMirrorMaker.NAME, ALONE, 1, LinkAgainstMirrorMaker.FULL_SIZE::measure));
        tiers.addOthersTo(cases, ALONE);
        new Queries(queryRecords).addTo(cases, ALONE);
        clusters(cases, quietMinutes);
        cases.addAll(ScaleCases.all(scale, quietMinutes, BOTH, ALONE));
        return cases;
    }

    public static boolean isOnPage(String caseName) {
        return page(new Tiers(Tiers.FULL_GB)).stream()
                .anyMatch(each -> each.name().equals(caseName));
    }

    /// The most important cases come first, and those that share brokers are neighbours.
    private static List<Case> page(Tiers tiers) {
        List<Case> cases = new ArrayList<>();
        Applications.addPageCasesTo(cases, BOTH, ALONE);
        cases.add(tiers.uploadCase(ALONE));
        cases.add(new Case.Lifecycle("idle", ALONE, 1, Lifecycles::idle));
        Volumes.addTo(cases, BOTH, ALONE);
        failover(cases, "kill-leader", Victim.LEADER, Fault.KILL);
        cases.add(new Case.Lifecycle("start-stop", BOTH, 5, Lifecycles::startAndStop));
        cases.add(waitingProducers(SYNC_ONE, BOTH, 1));
        ProductionLoads.addTo(cases, BOTH, ALONE);
        return cases;
    }

    /// Three nodes, three replicas, acks=all.
    private static void clusters(List<Case> cases, int quietMinutes) {
        cases.add(new Case.Lifecycle("cluster-create-5000-topics", BOTH, 1, Clusters.createTopics(5_000)));
        cases.add(new Case.Lifecycle("cluster-idle", BOTH, 1, Clusters.idle()));
        cases.add(new Case.Lifecycle("cluster-rebalance", ALONE, 1, Rebalances.threeToFour(64, 20)));
        cases.add(new Case.Lifecycle("cluster-quiet", ALONE, 1, HealthyClusterSoak.under(quietMinutes)));
        cases.add(new Case.Lifecycle(QueueSoak.NAME, ALONE, 1, QueueSoak.lasting(quietMinutes)));
        cases.add(new Case.Lifecycle("metadata-1000000-partitions", ALONE, 3, MetadataSize::measure));
        failover(cases, "kill-leader-and-controller", Victim.LEADER_AND_CONTROLLER, Fault.KILL);
        failover(cases, "kill-follower", Victim.FOLLOWER, Fault.KILL);
        failover(cases, "suspend-leader", Victim.LEADER, Fault.SUSPEND);
        failover(cases, "cut-leader-from-nodes", Victim.LEADER, Fault.CUT_FROM_NODES);
        failover(cases, "cut-leader-from-all", Victim.LEADER, Fault.CUT_FROM_ALL);
        failover(cases, "restart-leader", Victim.LEADER, Fault.RESTART);
    }

    private static void failover(List<Case> cases, String what, Victim victim, Fault fault) {
        cases.add(new Case.Series("failover-" + what, BOTH, Failovers.of(victim, fault)));
    }

    /// Each producer waits for the acknowledgement of one 100 B record before it sends the next.
    private static Case waitingProducers(String name, List<String> brokers, int producers) {
        return new Case.Load(name, brokers, Loads.raw(new Shape(producers, 1, 1, 1, 100)));
    }
}
