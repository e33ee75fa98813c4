package io.chronik.tiers.restore;

import io.chronik.admin.extension.Extension;
import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest;
import io.chronik.admin.restore.RestoreRequest.DescribeRestore;
import io.chronik.admin.restore.RestoreRequest.RestoreFromBackup;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.ConfigValueCheck;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.Permission;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.extension.ExtensionService;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.TopicCreation;
import io.chronik.tiers.restore.plan.TopicPlan;
import io.chronik.tiers.restore.plan.TopicPlanner;
import io.chronik.tiers.store.Stores;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.ResourceType;

/// Serves the clients' requests about restores, on whichever node receives them.
///
/// A restore needs ALTER on the cluster, because it reads a store with the node's credentials, and because the ACLs of
/// this cluster say nothing about who could read the topic in a backup. It also needs CREATE on the new topic.
public final class RestoreService implements ExtensionService<RestoreRequest, RestoreReport> {
    public static final int DECISION_TAG = 30_089;
    public static final ControllerDecision<Creation, TopicOrigin> DECISION = new ControllerDecision<>(
            new Extension<>(DECISION_TAG, "restores from a backup", Creation.class, TopicOrigin.class),
            (creation, context) -> {
                Decision<TopicOrigin> decision = TopicCreation.decide(
                        creation.plan, context.newest(), context.settings(), context.catalog(), context.disks());
                return creation.dryRun ? Decision.none(decision.reply()) : decision;
            });

    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission CREATE =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final int PARALLEL_SEARCHES = 8;

    public record Creation(TopicPlan plan, boolean dryRun) {}

    private final ClusterContext cluster;
    private final Supplier<Stores> stores;

    public RestoreService(ClusterContext cluster, Supplier<Stores> stores) {
        this.cluster = cluster;
        this.stores = stores;
    }

    @Override
    public Extension<RestoreRequest, RestoreReport> extension() {
        return RestoreRequest.extension();
    }

    @Override
    public void authorize(RestoreRequest request, ClientPermissions permissions) {
        switch (request) {
            case DescribeRestore _ ->
                ExtensionService.require(
                        permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
            case RestoreFromBackup restore -> {
                ExtensionService.require(
                        permissions, Permission.ofCluster(AclOperation.ALTER).onCluster());
                ExtensionService.require(permissions, CREATE.on(restore.newName()));
            }
        }
    }

    @Override
    public RestoreReport handle(RestoreRequest request, ClientPermissions permissions) {
        return switch (request) {
            case DescribeRestore(Optional<String> topic) ->
                RestoreReports.of(
                        cluster.metadata().image(),
                        name -> topic.map(name::equals).orElse(true) && permissions.isAllowed(DESCRIBE.on(name)));
            case RestoreFromBackup restore -> restore(restore);
        };
    }

    private RestoreReport restore(RestoreFromBackup request) {
        ClusterImage image = cluster.metadata().image();
        MetadataVersions.require(image, MetadataVersions.TIERS, "A restore from a backup");
        TopicCreation.checkName(request.newName(), image);
        ConfigCatalog catalog = new KafkaConfigCatalog();
        request.configs()
                .forEach((name, value) -> ConfigValueCheck.problem(catalog, ConfigResource.Type.TOPIC, name, value)
                        .ifPresent(problem -> {
                            throw new InvalidConfigurationException(problem);
                        }));
        TopicPlan plan;
        try {
            plan = plan(
                    request,
                    new EffectiveConfig(
                            catalog,
                            image,
                            -1,
                            cluster.node().config().settings().set()));
        } catch (StoreFailure | BackupFailure e) {
            throw new InvalidRequestException("Cannot read the backup: " + e.getMessage(), e);
        }
        TopicOrigin origin = DECISION.await(cluster.metadata(), new Creation(plan, request.dryRun()));
        RestoreReport report = new RestoreReport(
                Optional.empty(),
                List.of(RestoreReports.topic(
                        plan.name(),
                        plan.id(),
                        origin,
                        index -> plan.partitions().get(index).log())));
        if (!request.dryRun()) RestoreLog.write(report);
        return report;
    }

    private TopicPlan plan(RestoreFromBackup request, EffectiveConfig defaults) {
        if (InternalTopics.contains(request.topic()))
            throw new InvalidTopicException(
                    "The internal topic " + request.topic() + " is restored only with its cluster.");
        String ownUrl = stores.get().own().map(ObjectStore::url).orElse("");
        String url = request.url().map(RestoreService::normalized).orElse(ownUrl);
        if (url.isEmpty()) {
            throw new InvalidRequestException("This cluster has no " + TieringConfig.STORAGE_URL
                    + ", and so no backup of its own. Name one with --from.");
        }
        BackupPoints points = new BackupPoints(stores.get().of(url));
        BackupPoint point = TopicSearch.find(
                        points, request.topic(), request.toTimeMs().orElse(Long.MAX_VALUE))
                .orElseThrow(() ->
                        new UnknownTopicOrPartitionException("No backup in " + url + " has a topic " + request.topic()
                                + request.toTimeMs()
                                        .map(timeMs -> " at " + Instant.ofEpochMilli(timeMs))
                                        .orElse("") + "."));
        RestoreSource source = new RestoreSource(point, url, ownUrl, points.recoveryPointMs(point));
        TopicImage topic = point.image().topic(request.topic()).orElseThrow();
        Map<Integer, TopicPlanner.Cut> cuts =
                request.toTimeMs().map(timeMs -> cuts(source, topic, timeMs)).orElse(Map.of());
        boolean isForeign = !point.clusterId().equals(cluster.metadata().clusterId());
        return new TopicPlanner(source, defaults, cluster.node().clock().nowMs())
                .plan(
                        topic,
                        new TopicPlanner.Target(
                                request.newName(), Uuid.randomUuid(), request.configs(), cuts, isForeign));
    }

    private Map<Integer, TopicPlanner.Cut> cuts(RestoreSource source, TopicImage topic, long timeMs) {
        CopyReader reader = new CopyReader(stores.get());
        return IntStream.range(0, topic.partitions().size())
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_SEARCHES,
                        index -> TimeCut.find(reader, source.remoteLog(topic.id(), index), timeMs)
                                .map(cut -> Map.entry(index, cut))))
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static String normalized(String url) {
        try {
            return ObjectStores.normalize(url);
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("Invalid URL: " + e.getMessage(), e);
        }
    }

    @Override
    public List<AdminChange> changes(RestoreRequest request, short errorCode) {
        if (!(request instanceof RestoreFromBackup restore) || restore.dryRun()) return List.of();
        return List.of(AdminChange.of("topic restored from a backup", errorCode)
                .with("topic", restore.newName())
                .with("sourceTopic", restore.topic())
                .with("url", restore.url().orElse(null))
                .with("toTimeMs", restore.toTimeMs().orElse(null)));
    }
}
