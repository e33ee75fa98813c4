package io.chronik.server.feature;

import io.chronik.api.ServingNode;
import io.chronik.api.client.Impersonation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// What a feature can use from the [start][Feature#start] phase on, when the node serves clients. Other code that
/// runs in the node's process, such as seed files and the demo, uses it too. Any thread.
public record ServingContext(ClusterContext cluster, Supplier<Optional<String>> obstacle) implements ServingNode {

    @Override
    public NodeContext node() {
        return cluster.node();
    }

    /// The properties of a Kafka client that acts as the node itself, and so is not subject to ACLs.
    public Map<String, Object> clientProperties() {
        return cluster.client().clientProperties(Impersonation.OF_NODE);
    }
}
