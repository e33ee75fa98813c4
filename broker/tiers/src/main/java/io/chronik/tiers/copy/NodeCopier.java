package io.chronik.tiers.copy;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import io.chronik.tiers.store.WriteAccess;
import io.chronik.tiers.upkeep.UpkeepSettings;
import java.security.SecureRandom;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Runs the [Copier] in a node, with that node's settings, threads and disk.
public final class NodeCopier implements TierPart {
    private static final long TICK_MS = 1_000;
    private static final long MIN_TICK_MS = 100;
    private static final long MIN_BACKOFF_MS = 500;
    private static final long MAX_BACKOFF_MS = 15_000;

    /// These threads scan the logs, which would hold up the node's workers. Transfers run on the store's threads.
    private static final int THREADS = 2;

    private final ThreadPoolExecutor disk = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("chronik-copier-", 1).daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final Copier copier;

    public NodeCopier(ClusterContext cluster, Stores stores, WriteAccess access, Manifests manifests) {
        NodeConfig node = cluster.node().config();
        disk.allowCoreThreadTimeOut(true);
        var ports = new Copier.Ports(
                cluster.node().lanes().lane("copier"),
                disk,
                cluster.replicas().wallClock(),
                new SecureRandom()::nextLong,
                stores,
                access,
                manifests,
                commit -> CopyCommit.DECISION.submit(cluster.metadata(), commit),
                cluster.replicas().space(),
                cluster.replicas().holds());
        copier = new Copier(
                cluster.nodeId(),
                cluster.replicas().allTiering(),
                cluster.metadata()::image,
                new NodeCopyConfig(node),
                ports);
        cluster.replicas().holds().register(copier.pendingUploads());
    }

    public Copier copier() {
        return copier;
    }

    @Override
    public void onServing(ServingContext serving) {
        copier.start();
    }

    @Override
    public void close() {
        copier.close();
        disk.shutdown(); // An interrupt would close the log's files.
    }

    private record NodeCopyConfig(NodeConfig node) implements CopyConfig {
        private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

        @Override
        public CopySettings node(ClusterImage image) {
            EffectiveConfig config = effective(image);
            Function<String, String> text =
                    name -> config.nodeValue(name).orElseThrow().strip();
            ToLongFunction<String> number = name -> Long.parseLong(text.apply(name));
            boolean backsUp = Boolean.parseBoolean(text.apply("chronik.backup.enable"));
            long backupIntervalMs = number.applyAsLong("chronik.backup.interval.ms");
            long uploadIntervalMs = number.applyAsLong("chronik.storage.upload.interval.ms");
            long taskIntervalMs = number.applyAsLong("remote.log.manager.task.interval.ms");
            long shortestMs = Math.min(Math.min(uploadIntervalMs, taskIntervalMs), backupIntervalMs / 10);
            return new CopySettings(
                    Math.clamp(shortestMs, MIN_TICK_MS, TICK_MS),
                    taskIntervalMs,
                    uploadIntervalMs,
                    backsUp ? backupIntervalMs : -1,
                    (int) number.applyAsLong("remote.log.manager.copier.thread.pool.size"),
                    number.applyAsLong("remote.log.manager.copy.max.bytes.per.second"),
                    (int) number.applyAsLong("chronik.storage.disk.percent"),
                    MIN_BACKOFF_MS,
                    MAX_BACKOFF_MS,
                    CopySettings.Sizes.DEFAULTS,
                    UpkeepSettings.of(
                            backupIntervalMs,
                            number.applyAsLong("chronik.backup.retention.ms"),
                            number.applyAsLong("chronik.storage.cleanup.interval.ms")));
        }

        @Override
        public TopicCopySettings topic(ClusterImage image, String topic) {
            return TopicCopySettings.of(topic, TopicSettings.logSettings(image, topic, node), effective(image));
        }

        private EffectiveConfig effective(ClusterImage image) {
            return new EffectiveConfig(
                    CATALOG, image, node.nodeId(), node.settings().set());
        }
    }
}
