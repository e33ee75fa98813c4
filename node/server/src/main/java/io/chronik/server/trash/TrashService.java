package io.chronik.server.trash;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.ExtensionService;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.metadata.controller.trash.TrashPurges;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.trash.TrashRequest;
import io.chronik.protocol.trash.TrashRequest.DescribeTrash;
import io.chronik.protocol.trash.TrashRequest.ListTrash;
import io.chronik.protocol.trash.TrashRequest.PurgeFromTrash;
import io.chronik.protocol.trash.TrashRequest.RestoreFromTrash;
import io.chronik.protocol.trash.TrashResponse;
import io.chronik.protocol.trash.TrashResponse.PurgedTopic;
import io.chronik.protocol.trash.TrashResponse.PurgedTopics;
import io.chronik.protocol.trash.TrashResponse.RestoredTopic;
import io.chronik.protocol.trash.TrashResponse.TrashContents;
import io.chronik.protocol.trash.TrashResponse.TrashEntry;
import io.chronik.protocol.trash.TrashResponse.TrashStatus;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.WallClock;
import io.chronik.server.authorization.TableNames;
import io.chronik.server.feature.ClusterContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;

/// Serves the clients' requests about the trash, on whichever node receives them.
final class TrashService implements ExtensionService<TrashRequest, TrashResponse> {
    private final ClusterContext cluster;
    private final MetadataService metadata;
    private final TrashFiles files;
    private final WallClock clock;

    TrashService(ClusterContext cluster, TrashFiles files, WallClock clock) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.files = files;
        this.clock = clock;
    }

    @Override
    public Extension<TrashRequest, TrashResponse> extension() {
        return TrashRequest.extension();
    }

    @Override
    public void authorize(TrashRequest request, ClientPermissions permissions) {
        TrashAuthorization.check(request, permissions);
        if (request instanceof RestoreFromTrash restore)
            TableNames.require(restore.newName(), restore.configs(), metadata.image(), permissions);
    }

    @Override
    public TrashResponse handle(TrashRequest request, ClientPermissions permissions) {
        return switch (request) {
            case DescribeTrash() -> status(cluster, metadata.image());
            case ListTrash(boolean withSizes) -> list(withSizes, permissions);
            case RestoreFromTrash restore -> restore(restore, permissions);
            case PurgeFromTrash purge -> purge(purge);
        };
    }

    static TrashStatus status(ClusterContext cluster, ClusterImage image) {
        if (MetadataVersions.finalized(image) < MetadataVersions.TRASH) {
            return new TrashStatus(
                    0, Optional.of(MetadataVersions.notFinalized(image, MetadataVersions.TRASH, "The trash")));
        }
        long retentionMs = Long.parseLong(nodeValue(cluster, image, TrashSettings.RETENTION_MS)
                .orElseThrow()
                .strip());
        return new TrashStatus(
                retentionMs,
                retentionMs > 0
                        ? Optional.empty()
                        : Optional.of("The trash is switched off (" + TrashSettings.RETENTION_MS + "=0)."));
    }

    private TrashContents list(boolean withSizes, ClientPermissions permissions) {
        ClusterImage image = metadata.image();
        TrashStatus status = status(cluster, image);
        List<TrashedTopic> topics = image.trash().oldestFirst().reversed().stream()
                .filter(topic -> TrashAuthorization.maySee(topic.name(), permissions))
                .toList();
        TrashCopies copies =
                withSizes && !topics.isEmpty() ? TrashCopies.ask(cluster, files, Optional.empty()) : TrashCopies.NONE;
        return new TrashContents(
                status,
                topics.stream().map(topic -> entry(topic, copies, status)).toList(),
                copies.missingNodes());
    }

    private static TrashEntry entry(TrashedTopic topic, TrashCopies copies, TrashStatus status) {
        Map<Integer, Set<Integer>> missing = copies.missing(topic);
        long lost = IntStream.range(0, topic.partitions().size())
                .filter(index -> topic.partitions().get(index).candidates().stream()
                        .allMatch(node -> missing.getOrDefault(node, Set.of()).contains(index)))
                .count();
        return new TrashEntry(
                topic.name(),
                topic.id().toString(),
                topic.partitions().size(),
                copies.sizeBytes(topic.id()),
                copies.replicatedBytes(topic.id()),
                topic.deletedMs(),
                topic.deletedMs() + Math.min(status.retentionMs(), Long.MAX_VALUE - topic.deletedMs()),
                (int) lost);
    }

    private RestoredTopic restore(RestoreFromTrash request, ClientPermissions permissions) {
        MetadataVersions.require(metadata.image(), MetadataVersions.TRASH, "The trash");
        TrashChange.DECISION.await(metadata, new TrashChange.CatchUp());
        ClusterImage image = metadata.image();
        List<TrashedTopic> named = image.trash().oldestFirst().stream()
                .filter(topic -> topic.name().equals(request.topic()))
                .filter(topic -> request.id().map(topic.id()::equals).orElse(true))
                .toList();
        if (named.isEmpty()) throw notInTrash(request.topic(), request.id());
        TrashedTopic topic = named.getLast();
        List<String> warnings = new ArrayList<>();
        AdditionalReaders.check(cluster, request.topic(), request.newName(), request.force(), permissions)
                .ifPresent(warnings::add);
        TrashCopies copies = TrashCopies.ask(cluster, files, Optional.of(topic.id()));
        var decided = new RestoreDecision.Request(
                topic.id(),
                request.newName(),
                Uuid.randomUuid(),
                request.configs(),
                request.force(),
                copies.missing(topic),
                clock.nowMs());
        RestoreDecision.Restored restored = TrashChange.DECISION
                .await(metadata, new TrashChange.Restore(decided))
                .restored()
                .orElseThrow();
        warnings.addAll(restored.warnings());
        if (named.size() > 1) {
            warnings.add("The trash had " + named.size() + " topics named " + topic.name()
                    + ". This is the last one, deleted at "
                    + Instant.ofEpochMilli(topic.deletedMs()).truncatedTo(ChronoUnit.SECONDS)
                    + ". `chronik topic trash` lists the others, and --id picks one.");
        }
        return new RestoredTopic(
                request.newName(),
                restored.topicId().toString(),
                topic.partitions().size(),
                copies.sizeBytes(topic.id()),
                warnings);
    }

    private PurgedTopics purge(PurgeFromTrash request) {
        List<TrashPurges.Purged> purged = MetadataVersions.finalized(metadata.image()) < MetadataVersions.TRASH
                ? List.of()
                : TrashChange.DECISION
                        .await(metadata, new TrashChange.Purge(request.topics(), request.id()))
                        .purged();
        if (purged.isEmpty() && request.id().isPresent()) {
            throw notInTrash(String.join(", ", request.topics()), request.id());
        }
        return new PurgedTopics(purged.stream()
                .map(topic -> new PurgedTopic(topic.name(), topic.topicId().toString()))
                .toList());
    }

    private UnknownTopicOrPartitionException notInTrash(String name, Optional<Uuid> id) {
        String advice = status(cluster, metadata.image())
                .disabledReason()
                .orElse("`chronik topic trash` lists what it has, and the nodes' logs say what was purged.");
        return new UnknownTopicOrPartitionException("The trash has no topic " + name
                + id.map(one -> " with id " + one).orElse("") + ". " + advice);
    }

    @Override
    public List<AdminChange> changes(TrashRequest request, short errorCode) {
        return switch (request) {
            case DescribeTrash _, ListTrash _ -> List.of();
            case RestoreFromTrash restore ->
                List.of(AdminChange.of("topic restored", errorCode)
                        .with("topic", restore.newName())
                        .with("deletedTopic", restore.topic())
                        .with("forced", restore.force()));
            case PurgeFromTrash purge ->
                purge.topics().stream()
                        .map(topic -> AdminChange.of("topic purged", errorCode).with("topic", topic))
                        .toList();
        };
    }

    @Override
    public List<AdminChange> changes(TrashRequest request, TrashResponse response) {
        short none = Errors.NONE.code();
        if (!(response instanceof PurgedTopics(List<PurgedTopic> purged))) return changes(request, none);
        return purged.stream()
                .map(one -> AdminChange.of("topic purged", none)
                        .with("topic", one.topic())
                        .with("topicId", one.id()))
                .toList();
    }

    private static Optional<String> nodeValue(ClusterContext cluster, ClusterImage image, String setting) {
        return new EffectiveConfig(
                        new KafkaConfigCatalog(),
                        image,
                        cluster.nodeId(),
                        cluster.node().config().settings().set())
                .nodeValue(setting);
    }
}
