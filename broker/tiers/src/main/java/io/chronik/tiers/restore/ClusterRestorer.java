package io.chronik.tiers.restore;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.startup.StartFailure;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.ClusterPlanner;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.RestoredSecurity;
import io.chronik.tiers.store.Stores;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restores a new cluster while its nodes start. Whichever node is the controller does the work, and all nodes wait for
/// its end before they serve clients. Runs on the thread that starts the node.
public final class ClusterRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRestorer.class);
    private static final long POLL_MS = 20;
    private static final long RETRY_MS = 1_000;

    private final ClusterContext cluster;
    private final MetadataService metadata;
    private final RestoreSettings settings;
    private final Stores stores;
    private final Supplier<CompletableFuture<?>> takeOver;

    /// `takeOver` makes this cluster the owner of its own store.
    public ClusterRestorer(ClusterContext cluster, Stores stores, Supplier<CompletableFuture<?>> takeOver) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.settings = RestoreSettings.of(cluster.node().config().settings());
        this.stores = stores;
        this.takeOver = takeOver;
    }

    /// Reads the backup before a new node writes anything. A node with data does not depend on it.
    ///
    /// @throws StartFailure if the backup cannot be restored
    public static void checkBackup(NodeConfig config, Stores stores) {
        if (NodeProperties.read(config.storage().directory(), config.nodeId()).isPresent()) return;
        RestoreSettings settings = RestoreSettings.of(config.settings());
        try {
            new BackupSelection(settings, RestoredSecurity.of(config), stores).read(Optional.empty());
        } catch (StoreFailure | BackupFailure e) {
            throw failure(settings, e);
        }
    }

    /// Returns when the cluster may serve clients.
    ///
    /// @throws StartFailure if the cluster has other data, or the restore cannot succeed
    public void await(Consumer<String> waitsFor) throws InterruptedException {
        // On every node, so that all of them say why they do not start.
        if (!isDone(metadata.image())) attempt(() -> {}, waitsFor);
        while (!isDone(metadata.image())) {
            Optional<String> obstacle = obstacle(metadata.image());
            waitsFor.accept(obstacle.orElse("restoring the backup in " + settings.url()));
            if (obstacle.isPresent()) Thread.sleep(POLL_MS);
            else attempt(this::restore, waitsFor);
        }
        // The authorizer is a listener, and sees the restored settings a moment after the image shows them.
        CountDownLatch published = new CountDownLatch(1);
        metadata.addListener(_ -> published.countDown());
        published.await();
    }

    private boolean isDone(ClusterImage image) {
        Optional<ClusterRestore> recorded = image.tiers().restores().cluster();
        if (settings.url().isEmpty()) return !image.tiers().restores().isUnfinished();
        String advice = ". Start without --restore (" + RestoreSettings.URL
                + "), or restore into new data directories. `chronik topic restore --from` adds single topics to a running cluster.";
        if (ClusterPlanner.hasOtherData(image))
            throw new StartFailure(
                    "cannot restore " + settings.url() + ": this cluster already has other data" + advice);
        if (recorded.isPresent() && !recorded.get().url().equals(settings.url())) {
            throw new StartFailure("cannot restore " + settings.url() + ": this cluster was restored from "
                    + recorded.get().url() + advice);
        }
        return recorded.filter(ClusterRestore::isComplete).isPresent();
    }

    private Optional<String> obstacle(ClusterImage image) {
        int controller = metadata.controllerId();
        if (controller < 0) return Optional.of("restoring a backup: waiting for a controller");
        if (controller != cluster.nodeId() || settings.url().isEmpty()) {
            return Optional.of("waiting for the controller, node " + controller
                    + ", to restore the backup; if this lasts, check that it has --restore");
        }
        long active = image.nodes().values().stream().filter(NodeImage::mayLead).count();
        int wanted = image.tiers().restores().isUnfinished()
                ? 1
                : listedNodeCount(cluster.node().config().cluster());
        return active >= wanted
                ? Optional.empty()
                : Optional.of("restoring a backup: " + active + " of the " + wanted + " listed nodes have joined");
    }

    /// Replicas are placed once, so a node that comes a moment later would lower every replication factor.
    private static int listedNodeCount(ClusterConfig config) {
        int listed = config.members().size() + (config.dynamicQuorum().ownAddress() == null ? 0 : 1);
        return Math.max(1, Math.max(config.initialVoters().size(), listed));
    }

    /// Runs `work` unless the store's owner is alive.
    private void attempt(Runnable work, Consumer<String> waitsFor) throws InterruptedException {
        try {
            new TakeoverCheck(cluster, settings, stores).await(waitsFor);
            work.run();
        } catch (RetriableException controllerChanged) {
            Thread.sleep(POLL_MS);
        } catch (StoreFailure e) {
            if (e.kind() == StoreFailure.Kind.NO_SUCH_OBJECT || e.kind() == StoreFailure.Kind.DAMAGED_OBJECT)
                throw failure(settings, e);
            waitsFor.accept("cannot restore the backup yet: " + e.getMessage());
            Thread.sleep(RETRY_MS);
        } catch (BackupFailure | ApiException e) {
            throw failure(settings, e);
        }
    }

    private void restore() {
        RestoredSecurity security = RestoredSecurity.of(cluster.node().config());
        RestoreSource source = new BackupSelection(settings, security, stores)
                .read(metadata.image().tiers().restores().cluster());
        ClusterPlanner planner = new ClusterPlanner(
                OldestSegments.addTo(source, _ -> true, new CopyReader(stores)),
                security,
                cluster.node().clock().nowMs());
        LOG.atInfo()
                .addKeyValue("url", source.url())
                .addKeyValue("point", source.point().id().key())
                .log("restoring the cluster from a backup");
        commit(context -> planner.begin(context.newest(), context.settings()));
        boolean hasMore = true;
        while (hasMore)
            hasMore = commit(context -> planner.nextTopics(context.newest(), context.settings(), context.catalog()));
        // Last, because the owner of a store deletes the objects that its metadata does not refer to.
        if (source.isOwnStore()) BackupPoints.await(takeOver.get());
        commit(context -> ClusterPlanner.complete(context.newest()));
        RestoreLog.write(RestoreReports.of(metadata.image(), _ -> true));
    }

    /// Returns whether there were any commands.
    private boolean commit(Function<ControllerRequest.Context, List<Command>> step) {
        return BackupPoints.await(ControllerDecision.here(metadata, context -> {
            List<Command> commands = step.apply(context);
            return new Decision<>(commands, !commands.isEmpty());
        }));
    }

    private static StartFailure failure(RestoreSettings settings, RuntimeException cause) {
        return new StartFailure("cannot restore " + settings.url() + ": " + cause.getMessage(), cause);
    }
}
