package io.chronik.bench.cases;

import static io.chronik.bench.cases.Clusters.NODES;

import io.chronik.bench.cases.Case.App;
import io.chronik.bench.load.app.Workload;
import java.util.List;

/// The cases `app-*`: keyed records in small batches, with consumer groups attached.
public final class Applications {
    public static final String RATE_16 = "app-10k-16p";
    public static final String RATE_100 = "app-20k-100p";
    public static final String MOSTLY_IDLE = "app-20k-100-of-10000p";
    public static final String FULL_16 = "app-full-16p";
    public static final String FULL_1000 = "app-full-1000p";
    public static final String THREE_GROUPS = "app-full-16p-3-groups";

    public static final String CLUSTER_RATE_16 = "app-cluster-10k-16p";
    public static final String CLUSTER_RATE_100 = "app-cluster-20k-100p";
    public static final String CLUSTER_FULL_16 = "app-cluster-full-16p";
    public static final String KILL_ONE = "app-librdkafka-kill-one";
    public static final String KILL_ALL = "app-librdkafka-kill-all";

    private Applications() {}

    /// The fixed rates come first, because they leave CPU time to the JIT compilers of a new broker.
    static void addPageCasesTo(List<Case> cases, List<String> both, List<String> alone) {
        Workload rate16 = Workload.atRate(10_000, 16);
        Workload full16 = Workload.fullSpeed(16);
        cases.add(new App(RATE_16, both, rate16));
        cases.add(new App(FULL_16, both, full16));
        cases.add(new App(CLUSTER_RATE_16, both, rate16.withReplicas(NODES)));
        cases.add(new App(CLUSTER_RATE_100, both, Workload.atRate(20_000, 100).withReplicas(NODES)));
        cases.add(new App(CLUSTER_FULL_16, both, full16.withReplicas(NODES)));
        cases.add(new Case.Series(KILL_ALL, alone, LibrdkafkaFailovers.killAll()));
    }

    static void addOthersTo(List<Case> cases, List<String> both, List<String> alone) {
        Workload rate100 = Workload.atRate(20_000, 100);
        cases.add(new App(RATE_100, both, rate100));
        cases.add(new App(MOSTLY_IDLE, alone, rate100.withIdlePartitions(9_900)));
        cases.add(new App(FULL_1000, both, Workload.fullSpeed(1_000)));
        cases.add(new App(THREE_GROUPS, both, Workload.fullSpeed(16).withGroups(3)));
        cases.add(new Case.Series(KILL_ONE, both, LibrdkafkaFailovers.killOne()));
    }
}
