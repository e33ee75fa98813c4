package io.chronik.bench.cases;

import io.chronik.bench.cases.Case.App;
import io.chronik.bench.cases.Case.App.Kind;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.machine.Volume.Profile;
import java.util.List;

/// The cases `volume-*`: applications on models of cloud volumes.
public final class Volumes {
    private static final int MAIN_RATE = 10_000;

    public static final String FULL_16 = "volume-full-16p";
    public static final String FULL_1 = "volume-full-1p";
    public static final String FULL_1000 = "volume-full-1000p";
    public static final String FEW_IOPS = "volume-few-iops-full-16p";
    public static final String RATE_16 = atRate(MAIN_RATE);
    public static final String CATCH_UP = "volume-catch-up";
    public static final String COMPACTION = "volume-compaction";
    public static final String CLUSTER_FULL_16 = "volume-cluster-full-16p";

    /// The records a second of the chart's points.
    public static final List<Integer> CHART_RATES = List.of(2_000, MAIN_RATE, 30_000, 60_000);

    private static final int SUSTAINED_SECONDS = 60;
    private static final int CHART_SECONDS = 4;

    private Volumes() {}

    public static String atRate(int rate) {
        return "volume-" + rate / 1_000 + "k-16p";
    }

    /// The cases from [#FULL_16] on share their brokers. It comes first, because it needs the largest volume.
    static void addTo(List<Case> cases, List<String> both, List<String> alone) {
        Workload full16 = Workload.fullSpeed(16);
        Workload rate16 = Workload.atRate(MAIN_RATE, 16);
        cases.add(standard(CLUSTER_FULL_16, both, full16.withReplicas(Clusters.NODES)));
        cases.add(new App(FEW_IOPS, both, full16).on(Profile.FEW_IOPS).as(Kind.KAFKA_FOR_REFERENCE));
        cases.add(standard(FULL_16, both, full16).lasting(SUSTAINED_SECONDS).as(Kind.KAFKA_FOR_REFERENCE));
        cases.add(standard(FULL_1, both, Workload.fullSpeed(1)));
        cases.add(standard(RATE_16, both, rate16));
        cases.add(standard(CATCH_UP, alone, rate16).as(Kind.CATCH_UP));
        cases.add(standard(COMPACTION, alone, rate16).as(Kind.COMPACTION));
        cases.add(standard(FULL_1000, both, Workload.fullSpeed(1_000)).as(Kind.KAFKA_FOR_REFERENCE));
        for (int rate : CHART_RATES) {
            if (rate != MAIN_RATE)
                cases.add(standard(atRate(rate), both, Workload.atRate(rate, 16))
                        .lasting(CHART_SECONDS)
                        .as(Kind.CHART_POINT));
        }
    }

    private static App standard(String name, List<String> brokers, Workload workload) {
        return new App(name, brokers, workload).on(Profile.STANDARD);
    }
}
