package io.chronik.links.verify;

import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.verify.RelayedReader;
import io.chronik.admin.link.verify.SourceRead;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.source.SourceErrors;
import io.chronik.links.source.SourceFailure;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.link.Mirror;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// Serves [SourceRead] requests, one at a time, which bounds their memory. It keeps the connection to the last
/// source until that has been idle for a while. Thread-safe.
public final class SourceReadService implements ExtensionService<SourceRead, SourceRead.Result> {
    private static final Duration MAX_IDLE = Duration.ofSeconds(30);

    private final Extension<SourceRead, SourceRead.Result> extension = SourceRead.extension();
    private final ClusterContext cluster;
    private final Function<Link, List<StateDifference>> compareState;
    private @Nullable SourceReaders connection;
    private long usedNs;
    private boolean isSweepScheduled;

    public SourceReadService(ClusterContext cluster, Function<Link, List<StateDifference>> compareState) {
        this.cluster = cluster;
        this.compareState = compareState;
    }

    @Override
    public Extension<SourceRead, SourceRead.Result> extension() {
        return extension;
    }

    /// The request uses the link's credentials, and the checksum of a short value gives the value away.
    @Override
    public void authorize(SourceRead request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions, Permission.ofCluster(AclOperation.ALTER).onCluster());
        if (request instanceof SourceRead.ReadRecords records)
            ExtensionService.require(
                    permissions,
                    Permission.of(ResourceType.TOPIC, AclOperation.READ).on(records.topic()));
    }

    @Override
    public synchronized SourceRead.Result handle(SourceRead request, ClientPermissions permissions) {
        LinksImage image = cluster.metadata().image().links();
        Link link = image.link(request.link())
                .orElseThrow(() -> new ResourceNotFoundException("The link " + request.link() + " does not exist."));
        if (request instanceof SourceRead.CompareState) return new SourceRead.StateResult(compareState.apply(link));
        Set<String> mirrored =
                image.mirrorsOf(link.name()).stream().map(Mirror::topic).collect(Collectors.toSet());
        SourceConfig config = configOf(link);
        try {
            return RelayedReader.respond(connectionTo(config).reader(), mirrored, request);
        } catch (Failure | SourceFailure | KafkaException e) {
            disconnect();
            throw new BrokerNotAvailableException("Cannot read the source: " + SourceErrors.describe(e, config));
        } finally {
            usedNs = System.nanoTime();
        }
    }

    private SourceConfig configOf(Link link) {
        Map<String, String> properties = new HashMap<>(new LinkCredentials(cluster).reveal(link.source()));
        properties.put("default.api.timeout.ms", Integer.toString(SourceReaders.TIMEOUT_MS));
        properties.put("request.timeout.ms", Integer.toString(SourceReaders.TIMEOUT_MS));
        return SourceConfig.of(link.source().bootstrapServers(), properties);
    }

    private SourceReaders connectionTo(SourceConfig config) {
        if (connection != null && connection.config().equals(config)) return connection;
        disconnect();
        connection = new SourceReaders(config, () -> {});
        if (!isSweepScheduled) scheduleSweep();
        return connection;
    }

    private void scheduleSweep() {
        isSweepScheduled = true;
        CompletableFuture.delayedExecutor(MAX_IDLE.toSeconds(), TimeUnit.SECONDS, Thread::startVirtualThread)
                .execute(this::sweep);
    }

    private synchronized void sweep() {
        isSweepScheduled = false;
        if (System.nanoTime() - usedNs > MAX_IDLE.toNanos()) disconnect();
        if (connection != null) scheduleSweep();
    }

    private void disconnect() {
        if (connection != null) connection.close();
        connection = null;
    }

    @Override
    public List<AdminChange> changes(SourceRead request, short errorCode) {
        return List.of();
    }
}
