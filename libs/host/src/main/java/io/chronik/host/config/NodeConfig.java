package io.chronik.host.config;

import io.chronik.log.config.SyncRoute;
import io.chronik.log.config.TailOptions;
import io.chronik.metadata.controller.ControllerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node's static configuration. It is loaded once before the node starts, and never changes.
///
/// Most components are typed views of `settings`, which has every setting by its Kafka name; the group coordinator
/// and the quorum read theirs from there. `notices` has a log line for each setting that has no effect.
public record NodeConfig(
        int nodeId,
        @Nullable String rack,
        @Nullable String clusterId,
        Listeners listeners,
        Network network,
        Storage storage,
        Topics topics,
        ClusterConfig cluster,
        NodeSettings settings,
        List<String> notices) {
    public NodeConfig {
        notices = List.copyOf(notices);
    }

    /// The cluster that the data directory must belong to, when the operator named one.
    public Optional<String> expectedClusterId() {
        return Optional.ofNullable(clusterId);
    }

    /// Whether HTTP is served over TLS, by `chronik.http.listener=https://...`.
    public boolean httpIsEncrypted() {
        return HttpConfig.isHttps(settings);
    }

    /// Limits on connections. A `maxQueuedBytes` of -1 lets the node choose, and an `idleMs` of -1 keeps idle
    /// connections open.
    public record Network(
            int maxRequestBytes,
            long idleMs,
            int maxConnections,
            int maxConnectionsPerIp,
            long maxQueuedBytes,
            int maxFetchBytes,
            int maxDescribedPartitions) {}

    /// @param commitRoute null if the syncer chooses
    public record Storage(
            Path directory,
            long retentionCheckMs,
            long producerIdExpirationMs,
            TailOptions tails,
            @Nullable SyncRoute commitRoute) {}

    /// The defaults of new topics. A replication factor of 0 means the number of nodes, at most 3.
    public record Topics(int partitions, int replicationFactor, boolean autoCreate, boolean deletable) {}

    /// The parts that the controller uses, without memory limits.
    public ControllerSettings controllerSettings() {
        return new ControllerSettings(
                topics.partitions(),
                topics.replicationFactor() > 0 ? topics.replicationFactor() : ControllerSettings.ALL_UP_TO_THREE,
                topics.deletable(),
                settings.set());
    }
}
