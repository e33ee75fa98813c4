package io.chronik.server.balancing;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lane;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.log.LogStore;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.topics.TopicDefaults;
import io.chronik.quorum.controller.ControllerService;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/// Connects the balancer to a node. Nothing else of this package is loaded while the node is alone and nobody asks.
public final class Balancing {
    private static final long REPORT_MS = 2_000;

    private final ClusterContext cluster;
    private final Lane timer;
    private final Lazy<DiskReporter> reporter;
    private boolean reporting;

    private Balancing(ClusterContext cluster, ControllerSession session, LogStore store, LongSupplier trashBytes) {
        this.cluster = cluster;
        this.timer = cluster.node().lanes().lane("disk reports");
        this.reporter = new Lazy<>(() -> new DiskReporter(
                cluster.node().config().storage().directory(), store, cluster.replicas(), session, trashBytes));
    }

    public static void install(
            ClusterContext cluster,
            ControllerService controller,
            ControllerSession session,
            LogStore store,
            LongSupplier trashBytes) {
        Extensions.serve(
                cluster,
                Tags.BALANCING,
                () -> new BalancingService(cluster.metadata(), image -> settings(cluster, image)));
        ControllerDecision.serve(cluster, Tags.BALANCING, () -> BalancingService.DECISION);
        Extensions.serve(cluster, Tags.WEAK_TOPICS, () -> new WeakTopicsService(() -> topicDefaults(cluster)));
        cluster.node()
                .metrics()
                .register(families -> families.gauge(
                                "chronik_topics_weaker_than_default",
                                "Topics with fewer replicas or a lower min.insync.replicas than the default. Every node reports the same.")
                        .add(topicDefaults(cluster).weakTopics().size()));
        cluster.node().health().add(FindingKind.DISK_SPACE, () -> findings(cluster, controller.diskReports()));
        cluster.metadata().addListener(new Balancing(cluster, session, store, trashBytes)::onImage);
    }

    private static TopicDefaults topicDefaults(ClusterContext cluster) {
        Members members = cluster.metadata().members();
        ControllerSettings settings = cluster.node().config().controllerSettings();
        return new TopicDefaults(members, settings, settings.effective(new KafkaConfigCatalog(), members.image()));
    }

    /// Only the controller has disk reports, so only it has findings.
    private static List<String> findings(ClusterContext cluster, Map<Integer, DiskReport> reports) {
        if (reports.isEmpty()) return List.of();
        ClusterImage image = cluster.metadata().image();
        return BalancingFindings.of(image, settings(cluster, image), reports);
    }

    private static BalancerSettings settings(ClusterContext cluster, ClusterImage image) {
        Map<String, String> own = cluster.node().config().settings().set();
        return BalancerSettings.of(image, new EffectiveConfig(new KafkaConfigCatalog(), image, cluster.nodeId(), own));
    }

    private void onImage(ImageDelta delta) {
        if (reporting || delta.after().nodes().size() < 2) return;
        reporting = true;
        report();
    }

    /// This is not a task of the background thread, which compaction can occupy for minutes.
    private void report() {
        timer.after(REPORT_MS, () -> {
            try {
                cluster.node().lanes().workers().execute(() -> {
                    reporter.get().report();
                    report();
                });
            } catch (RejectedExecutionException stopping) {
                // The node is stopping.
            }
        });
    }
}
