package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeCondition;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// Whether this node can do its work. Thread-safe.
public final class HandOverMeters {
    private volatile Supplier<NodeCondition> condition = () -> NodeCondition.GOOD;
    private volatile Supplier<Optional<Impairment>> handedOver = Optional::empty;

    public void watch(Supplier<NodeCondition> found, Supplier<Optional<Impairment>> cause) {
        condition = found;
        handedOver = cause;
    }

    void collect(MetricFamilies families) {
        NodeCondition own = condition.get();
        Optional<Impairment> cause = handedOver.get();
        families.localGauge(
                        "chronik_node_handed_over",
                        "1 while this node has handed over its partitions because it cannot do its work.")
                .add(cause.isPresent() ? 1 : 0);
        MetricFamilies.Family impaired = families.localGauge(
                "chronik_node_impaired",
                "1 for the cause that keeps this node from its work, whether or not another node can take over.",
                "cause");
        for (Impairment each : EnumSet.complementOf(EnumSet.of(Impairment.NONE))) {
            impaired.add(
                    each == cause.orElse(own.impairment()) ? 1 : 0, each.name().toLowerCase(Locale.ROOT));
        }
    }
}
