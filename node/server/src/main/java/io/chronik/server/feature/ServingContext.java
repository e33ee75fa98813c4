package io.chronik.server.feature;

import io.chronik.metadata.ClusterImage;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.impersonation.Impersonation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// What a feature can use from the [start][Feature#start] phase on, when the node serves clients. Other code that
/// runs in the node's process, such as seed files and the demo, uses it too. Any thread.
///
/// @param obstacle why the node is not serving clients at the moment; empty if it is ready
public record ServingContext(ClusterContext cluster, Supplier<Optional<String>> obstacle) {

    public NodeContext node() {
        return cluster.node();
    }

    public NodeConfig config() {
        return node().config();
    }

    /// The current metadata.
    public ClusterImage image() {
        return cluster.metadata().image();
    }

    /// The properties of a Kafka client that acts as the node itself, and so is not subject to ACLs.
    public Map<String, Object> clientProperties() {
        return cluster.client().clientProperties(Impersonation.OF_NODE);
    }
}
