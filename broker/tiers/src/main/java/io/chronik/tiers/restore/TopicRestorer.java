package io.chronik.tiers.restore;

import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest.RestoreFromBackup;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.log.space.SpaceUse;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.configs.ConfigValueCheck;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.trash.AdditionalReaders;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.TopicCreation;
import io.chronik.tiers.restore.plan.TopicPlan;
import io.chronik.tiers.restore.plan.TopicPlanner;
import io.chronik.tiers.restore.time.TopicAtTime;
import io.chronik.tiers.restore.time.TopicSearch;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.WriteAccess;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Restores single topics into a running cluster. Blocks.
///
/// @param catchUp brings this cluster's own backup up to a time, if it can
public record TopicRestorer(ClusterContext cluster, Stores stores, WriteAccess access, LongConsumer catchUp) {
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();

    RestoreReport restore(RestoreFromBackup request, ClientPermissions permissions) {
        check(request);
        // Only a warning, since this request needs the permission to change the ACLs.
        Optional<String> accepted =
                AdditionalReaders.check(cluster, request.topic(), request.newName(), true, permissions);
        try {
            String url = urlOf(request);
            if (url.equals(ownUrl())) request.toTimeMs().ifPresent(catchUp::accept);
            BackupPoints points = new BackupPoints(stores.of(url));
            TopicSearch.Found found = TopicSearch.find(
                            points, request.topic(), request.toTimeMs().orElse(Long.MAX_VALUE))
                    .orElseThrow(() -> new UnknownTopicOrPartitionException(
                            "No backup in " + url + " has a topic " + request.topic()
                                    + request.toTimeMs()
                                            .map(timeMs -> " at " + Instant.ofEpochMilli(timeMs))
                                            .orElse("") + "."));
            List<RestoreSource> sources = found.points().stream()
                    .map(point -> new RestoreSource(point, url, ownUrl(), points.recoveryPointMs(point)))
                    .map(source -> OldestSegments.addTo(source, found.topicId()::equals, new CopyReader(stores)))
                    .toList();
            Optional<String> readers = accepted.or(() -> AdditionalReaders.sinceBackup(
                    cluster, sources.getFirst().point().image().security().acls(), request.topic(), request.newName()));
            TopicPlan plan = plan(request, found, sources)
                    .with(Map.of(), readers.stream().toList());
            return create(plan, sources.getLast(), request.dryRun());
        } catch (StoreFailure | BackupFailure e) {
            throw new InvalidRequestException("Cannot read the backup: " + e.getMessage(), e);
        }
    }

    private void check(RestoreFromBackup request) {
        ClusterImage image = cluster.metadata().image();
        MetadataVersions.require(image, MetadataVersions.TIERS, "A restore from a backup");
        TopicCreation.checkName(request.newName(), image);
        request.configs()
                .forEach((name, value) -> ConfigValueCheck.problem(CATALOG, ConfigResource.Type.TOPIC, name, value)
                        .ifPresent(problem -> {
                            throw new InvalidConfigurationException(problem);
                        }));
        if (InternalTopics.contains(request.topic()))
            throw new InvalidTopicException(
                    "The internal topic " + request.topic() + " is restored only with its cluster.");
    }

    private TopicPlan plan(RestoreFromBackup request, TopicSearch.Found found, List<RestoreSource> sources) {
        Uuid id = Uuid.randomUuid();
        var manifests = new JoinedManifests(stores, access, id, request.dryRun(), new HashMap<>());
        TopicAtTime.Result state = request.toTimeMs()
                .map(timeMs -> new TopicAtTime(new CopyReader(stores), manifests, found.topicId(), timeMs).of(sources))
                .orElseGet(() -> new TopicAtTime.Result(sources.getLast(), Map.of(), Map.of(), List.of()));
        Map<String, String> configs = new HashMap<>(state.configs());
        configs.putAll(request.configs());
        BackupPoint point = state.source().point();
        ClusterImage image = cluster.metadata().image();
        boolean isForeign = !point.clusterId().equals(cluster.metadata().clusterId());
        var defaults = new EffectiveConfig(
                CATALOG, image, -1, cluster.node().config().settings().set());
        TopicPlan plan = new TopicPlanner(
                        state.source(), defaults, cluster.node().clock().nowMs())
                .plan(
                        point.image().topic(found.topicId()).orElseThrow(),
                        new TopicPlanner.Target(request.newName(), id, configs, state.cuts(), isForeign));
        List<String> notes = new ArrayList<>(state.notes());
        Optional<String> missing = new MissingObjects(stores, manifests.made).of(plan);
        // A real restore goes on, so that the other records can be saved.
        if (missing.isPresent() && request.dryRun()) throw new BackupFailure(missing.get());
        missing.ifPresent(notes::add);
        if (found.isNameReused())
            notes.add("It is the topic that had the id " + found.topicId()
                    + ". The next backup point has another topic of that name.");
        if (image.trash().topic(found.topicId()).isPresent())
            notes.add("The trash has all its records up to its deletion: chronik topic restore " + request.topic()
                    + " --id " + found.topicId());
        if (Boolean.parseBoolean(plan.configs().get("errors.deadletterqueue.group.enable")))
            notes.add(
                    "Its dead letters count as not redriven, and name their source topics as those were called then.");
        return plan.with(Map.of(), notes)
                .awaiting(GroupWaits.ofRestored(
                        image, point.image(), found.topicId(), plan.origin().restoredMs()));
    }

    /// Schemas come before the topic, so that no record is read without them, but after the controller's checks.
    private RestoreReport create(TopicPlan planned, RestoreSource source, boolean dryRun) {
        var _ = RestoreService.DECISION.await(cluster.metadata(), new RestoreService.Creation(planned, true));
        if (cluster.metadata().image().nodes().size() == 1)
            TopicCreation.checkSpace(
                    planned,
                    cluster.nodeId(),
                    cluster.replicas().space().relief().usageBefore(SpaceUse.QUARANTINE));
        TopicPlan plan = new SchemaRestorer(
                        cluster.client(),
                        new CopyReader(stores),
                        cluster.metadata().image())
                .restore(planned, source, dryRun);
        TopicOrigin origin =
                RestoreService.DECISION.await(cluster.metadata(), new RestoreService.Creation(plan, dryRun));
        RestoreReport report = new RestoreReport(Optional.empty(), List.of(RestoreReports.topic(plan, origin)));
        if (!dryRun) RestoreLog.write(report);
        return report;
    }

    private String urlOf(RestoreFromBackup request) {
        try {
            return request.url()
                    .map(ObjectStores::normalize)
                    .or(() -> stores.own().map(ObjectStore::url))
                    .orElseThrow(() -> new InvalidRequestException("This cluster has no " + TieringConfig.STORAGE_URL
                            + ", and so no backup of its own. Name one with --from."));
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("Invalid URL: " + e.getMessage(), e);
        }
    }

    private String ownUrl() {
        return stores.own().map(ObjectStore::url).orElse("");
    }

    /// These manifests are named like uploads of the new topic, so the collector removes them if it is never created.
    private record JoinedManifests(
            Stores stores, WriteAccess access, Uuid topicId, boolean dryRun, Map<Integer, Manifest> made)
            implements TopicAtTime.ManifestWriter {
        @Override
        public boolean canWrite() {
            return access.generation().isPresent();
        }

        @Override
        public ObjectAddress write(int partition, Manifest manifest) {
            long generation = access.generation()
                    .orElseThrow(() -> new BackupFailure("this node has lost its access to the store; try again"));
            String key = new ObjectKey(
                            ObjectKey.directory(topicId, partition),
                            0,
                            0,
                            generation,
                            new SecureRandom().nextLong(),
                            ObjectKey.Kind.MANIFEST)
                    .toString();
            made.put(partition, manifest);
            ObjectStore store = stores.of("");
            if (!dryRun) BackupPoints.await(store.put(key, Content.of(ManifestCodec.encode(manifest, store.url()))));
            return new ObjectAddress("", key);
        }
    }
}
