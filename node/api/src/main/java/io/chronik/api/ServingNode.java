package io.chronik.api;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import java.util.Optional;
import java.util.function.Supplier;

/// What a service can use from the [start][Service#start] phase on, when the node serves clients. Any thread.
public interface ServingNode {
    ServiceCluster cluster();

    /// Why the node is not serving clients at the moment; empty if it is ready.
    Supplier<Optional<String>> obstacle();

    default ServiceNode node() {
        return cluster().node();
    }

    default NodeConfig config() {
        return node().config();
    }

    /// The current metadata.
    default ClusterImage image() {
        return cluster().metadata().image();
    }
}
