package io.chronik.server.feature;

import io.chronik.api.ComputedDefaults;
import io.chronik.api.HealthChecks;
import io.chronik.api.Lifecycle;
import io.chronik.api.ServiceNode;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.host.lane.Lanes;
import io.chronik.http.Router;
import io.chronik.server.clock.ClusterClock;
import io.chronik.server.metrics.NodeMetrics;

/// What a feature can use from the [configure][Feature#configure] phase on, before the node has a cluster.
///
/// @param clock the time for whatever is stored or expires, instead of the machine's clock
public record NodeContext(
        NodeConfig config,
        Lanes lanes,
        ClusterClock clock,
        Router router,
        NodeMetrics metrics,
        HealthChecks health,
        ComputedDefaults defaults,
        Lifecycle lifecycle,
        FeatureGuard guard)
        implements ServiceNode {

    NodeContext guardedBy(FeatureGuard feature) {
        if (!feature.isOptional()) return this;
        return new NodeContext(
                config,
                lanes.guardedBy(feature),
                clock,
                router.guardedBy(feature),
                metrics.guardedBy(feature),
                health.guardedBy(feature),
                defaults.guardedBy(feature),
                lifecycle,
                feature);
    }
}
