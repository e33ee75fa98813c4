package io.chronik.server.feature;

import io.chronik.metadata.ClusterImage;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.impersonation.Impersonation;
import io.chronik.server.impersonation.InternalClient;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// What runs in the process of a node may use of it: the console, seeds, the demo. Any thread.
///
/// @param rulesCount whether rights are looked at
/// @param obstacle why the node serves no clients now
/// @param producedBytes all that it has taken since its start
public record ServingContext(
        NodeConfig config,
        InternalClient way,
        NodeAuthenticator logins,
        BooleanSupplier rulesCount,
        Supplier<ClusterImage> image,
        Supplier<Optional<String>> obstacle,
        LongSupplier producedBytes) {
    /// For a client to which everything is allowed.
    public Map<String, Object> clientProperties() {
        return way.clientProperties(Impersonation.OF_NODE);
    }
}
