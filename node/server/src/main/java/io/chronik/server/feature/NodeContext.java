package io.chronik.server.feature;

import io.chronik.server.clock.ClusterClock;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.http.Router;
import io.chronik.server.isolation.FeatureGuard;
import io.chronik.server.lane.Lanes;
import io.chronik.server.metrics.NodeMetrics;

/// What a feature can use from the [configure][Feature#configure] phase on, before the node has a cluster.
///
/// @param lanes creates serial executors, and runs blocking and periodic work on the node's shared threads
/// @param clock the time for whatever is stored or expires, instead of the machine's clock
/// @param router the routes of the HTTP port. They are served while the node is still starting.
/// @param guard takes the failures of an [optional][Feature#isOptional] feature
public record NodeContext(
        NodeConfig config,
        Lanes lanes,
        ClusterClock clock,
        Router router,
        NodeMetrics metrics,
        HealthChecks health,
        Lifecycle lifecycle,
        FeatureGuard guard) {

    NodeContext guardedBy(FeatureGuard feature) {
        if (!feature.isOptional()) return this;
        return new NodeContext(
                config,
                lanes.guardedBy(feature),
                clock,
                router.guardedBy(feature),
                metrics.guardedBy(feature),
                health.guardedBy(feature),
                lifecycle,
                feature);
    }
}
