package io.chronik.api;

import io.chronik.api.metrics.MetricRegistry;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.host.lane.Lanes;
import io.chronik.http.Router;
import io.chronik.replication.WallClock;

/// What a service can use from the [configure][Service#configure] phase on, before the node has a cluster.
public interface ServiceNode {
    NodeConfig config();

    /// Creates serial executors, and runs blocking and periodic work on the node's shared threads.
    Lanes lanes();

    /// The routes of the HTTP port. They are served while the node is still starting.
    Router router();

    MetricRegistry metrics();

    HealthChecks health();

    ComputedDefaults defaults();

    /// The time that a majority of the nodes agree on.
    WallClock clock();

    Lifecycle lifecycle();

    /// Takes the failures of an [optional][Service#isOptional] service.
    FeatureGuard guard();
}
