package io.chronik.bench.cases;

import io.chronik.bench.cases.Case.Scale.Runs;
import io.chronik.bench.scale.ActiveGroups;
import io.chronik.bench.scale.Churn;
import io.chronik.bench.scale.DenseNode;
import io.chronik.bench.scale.IdleReplicas;
import io.chronik.bench.scale.KeyCompaction;
import io.chronik.bench.scale.NodeOutages;
import io.chronik.bench.scale.ProducerFleet;
import io.chronik.bench.scale.ReplicaDrain;
import io.chronik.bench.scale.ReplicaRebuild;
import io.chronik.bench.scale.ScaleOptions;
import io.chronik.bench.scale.Scenario;
import io.chronik.bench.scale.SegmentReplay;
import io.chronik.bench.scale.Testbed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// The cases `scale-*`, with their sizes at 1x.
public final class ScaleCases {
    public static final List<Integer> MULTIPLES = List.of(1, 10);
    public static final String CHURN = "scale-churn";

    private final List<Case> cases = new ArrayList<>();
    private final ScaleOptions options;

    private ScaleCases(ScaleOptions options) {
        this.options = options;
    }

    public static String name(String load, int multiple) {
        return "scale-" + load + "-" + multiple + "x";
    }

    static List<Case> all(ScaleOptions options, int churnMinutes, List<String> both, List<String> alone) {
        ScaleCases family = new ScaleCases(options);
        for (int x : MULTIPLES) {
            family.add(name("compaction", x), both, Runs.ALTERNATING, 2_000_000 * x, KeyCompaction::new);
            family.add(name("replay", x), both, Runs.ALTERNATING, 20 * x, SegmentReplay::new);
            family.add(name("producers", x), both, Runs.ALTERNATING, 100 * x, ProducerFleet::new);
            family.add(name("idle", x), both, Runs.CONSECUTIVE, 2_000 * x, IdleReplicas::new);
            family.add(name("failover", x), alone, Runs.CONSECUTIVE, 2_000 * x, NodeOutages::new);
            family.add(name("partitions", x), alone, Runs.ONCE, 20_000 * x, DenseNode::new);
            family.add(name("groups", x), both, Runs.CONSECUTIVE, 500 * x, ActiveGroups::new);
            family.add(name("rebuild", x), both, Runs.ALTERNATING, 1_000 * x, ReplicaRebuild::new);
            family.add(name("drain", x), both, Runs.CONSECUTIVE, 1_000 * x, ReplicaDrain::new);
        }
        family.add(name("producers", 100), both, Runs.ONCE, 10_000, ProducerFleet::new);
        family.cases.add(new Case.Scale(CHURN, alone, Runs.ONCE, options, testbed -> new Churn(testbed, churnMinutes)));
        return family.cases;
    }

    private void add(
            String name, List<String> brokers, Runs runs, int size, BiFunction<Testbed, Integer, Scenario> setUp) {
        cases.add(new Case.Scale(name, brokers, runs, options, testbed -> setUp.apply(testbed, options.scaled(size))));
    }
}
