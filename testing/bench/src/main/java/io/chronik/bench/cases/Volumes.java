package io.chronik.bench.cases;

import io.chronik.bench.cases.Case.App.Extra;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.Volume.Profile;
import java.util.List;

/// The cases `volume-*`: applications on models of cloud volumes.
public final class Volumes {
    public static final String FULL_16 = "volume-full-16p";
    public static final String FULL_1 = "volume-full-1p";
    public static final String FULL_1000 = "volume-full-1000p";
    public static final String FEW_IOPS = "volume-few-iops-full-16p";
    public static final String RATE_16 = "volume-10k-16p";
    public static final String CATCH_UP = "volume-catch-up";
    public static final String CLUSTER_FULL_16 = "volume-cluster-full-16p";

    private Volumes() {}

    static void addTo(List<Case> cases, List<String> both) {
        Workload full16 = Workload.fullSpeed(16);
        Workload rate16 = Workload.atRate(10_000, 16);
        cases.add(on(Profile.STANDARD, FULL_16, both, full16));
        cases.add(on(Profile.STANDARD, FULL_1, both, Workload.fullSpeed(1)));
        cases.add(on(Profile.STANDARD, FULL_1000, both, Workload.fullSpeed(1_000)));
        cases.add(on(Profile.FEW_IOPS, FEW_IOPS, both, full16));
        cases.add(on(Profile.STANDARD, RATE_16, both, rate16));
        cases.add(new Case.OnVolume(new Case.App(CATCH_UP, both, rate16, Extra.CATCH_UP), Profile.STANDARD));
        cases.add(on(Profile.STANDARD, CLUSTER_FULL_16, both, full16.withReplicas(Clusters.NODES)));
    }

    private static Case on(Profile profile, String name, List<String> brokers, Workload workload) {
        return new Case.OnVolume(new Case.App(name, brokers, workload, Extra.NONE), profile);
    }
}
