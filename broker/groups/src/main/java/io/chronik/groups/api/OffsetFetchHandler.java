package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Results;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.recovery.OffsetRewinds;
import io.chronik.server.trash.TrashChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/// Handles OffsetFetch: for several groups from version 8 on, and by topic id from version 10 on. An unknown topic
/// name has no committed offset, which is not an error; an unknown topic id is one.
record OffsetFetchHandler(CoordinatorTopic offsetsTopic, Groups groups, MetadataService metadata)
        implements ApiHandler {
    private static final long CATCH_UP_MS = 2_000;

    /// It checks the leader epoch of the commit that it starts from, and may want to hear of a truncation (KIP-320).
    private static final String VALIDATING_CLIENT = "apache-kafka-java";

    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> offsetsTopic
                .ready()
                .exceptionally(_ -> null)
                .thenCompose(_ -> fetch(
                        call,
                        (OffsetFetchRequest) request.body(),
                        request.connection().softwareName())));
    }

    private CompletableFuture<OffsetFetchResponse> fetch(
            CoordinatorRequest call, OffsetFetchRequest body, String client) {
        List<CompletableFuture<OffsetFetchResponseGroup>> fetches = new ArrayList<>();
        for (OffsetFetchRequestGroup group : withoutRepeats(body.groups())) {
            fetches.add(whenRestoresAreKnown(group)
                    .thenCompose(_ -> groups.whenOffsetsFollow(metadata.image(), group.groupId()))
                    .thenCompose(_ -> fetchGroup(call, group, body.requireStable()))
                    .thenApply(fetched -> client.equals(VALIDATING_CLIENT) ? fetched : withoutTruncated(fetched))
                    .exceptionally(failure -> OffsetFetchResponse.groupError(
                            group, Errors.forException(ErrorResponses.causeOf(failure)), call.version())));
        }
        return Results.ofAll(fetches).thenApply(all -> new OffsetFetchResponse.Builder(all).build(call.version()));
    }

    /// An offset's metadata can be a thousand times as large as its place in the request.
    private static List<OffsetFetchRequestGroup> withoutRepeats(List<OffsetFetchRequestGroup> asked) {
        record Key(String groupId, String topic, Uuid topicId) {}
        Map<Key, Set<Integer>> seen = new HashMap<>();
        Set<String> whole = new HashSet<>();
        List<OffsetFetchRequestGroup> kept = new ArrayList<>();
        for (OffsetFetchRequestGroup group : asked) {
            if (OffsetFetchRequest.requestAllOffsets(group)) {
                if (whole.add(group.groupId())) kept.add(group);
                continue;
            }
            for (OffsetFetchRequestTopics topic : group.topics()) {
                var indexes = seen.computeIfAbsent(
                        new Key(group.groupId(), topic.name(), topic.topicId()), _ -> new HashSet<>());
                topic.setPartitionIndexes(
                        topic.partitionIndexes().stream().filter(indexes::add).toList());
            }
            kept.add(group);
        }
        return kept;
    }

    /// librdkafka commits an epoch, but starts from the commit as it is. It would skip the records at reused offsets.
    private OffsetFetchResponseGroup withoutTruncated(OffsetFetchResponseGroup fetched) {
        ClusterImage image = metadata.image();
        if (image.recovery().losses().byTopic().isEmpty()) return fetched;
        for (OffsetFetchResponseTopics topic : fetched.topics()) {
            Uuid id = image.topic(topic.name()).map(TopicImage::id).orElse(topic.topicId());
            for (OffsetFetchResponsePartitions commit : topic.partitions()) {
                if (commit.committedLeaderEpoch() < 0) continue;
                long valid = OffsetRewinds.validOffsetInEpoch(
                        image, id, commit.partitionIndex(), commit.committedOffset(), commit.committedLeaderEpoch());
                if (valid < commit.committedOffset())
                    commit.setCommittedOffset(valid).setCommittedLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH);
            }
        }
        return fetched;
    }

    /// A consumer can learn of a restored topic from another node before this one has. Told that there is no
    /// offset, it would reset its position. So for an unknown topic, this node first catches up.
    private CompletableFuture<?> whenRestoresAreKnown(OffsetFetchRequestGroup group) {
        ClusterImage image = metadata.image();
        boolean mayBeRestored = !image.trash().topics().isEmpty()
                && !OffsetFetchRequest.requestAllOffsets(group)
                && group.topics().stream()
                        .anyMatch(topic -> !topic.name().isEmpty()
                                && image.topic(topic.name()).isEmpty());
        if (!mayBeRestored) return CompletableFuture.completedFuture(null);
        return TrashChange.DECISION
                .submit(metadata, new TrashChange.CatchUp())
                .orTimeout(CATCH_UP_MS, TimeUnit.MILLISECONDS)
                .handle((_, failure) -> failure == null);
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetchGroup(
            CoordinatorRequest call, OffsetFetchRequestGroup group, boolean requireStable) {
        boolean byId = OffsetFetchRequest.useTopicIds(call.version());
        if (OffsetFetchRequest.requestAllOffsets(group)) {
            return groups.fetchOffsets(call.context(), group, requireStable)
                    .thenApply(all -> byId ? withIds(all) : all);
        }
        if (!byId) return groups.fetchOffsets(call.context(), group, requireStable);
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        OffsetFetchRequestGroup known = knownPart(group, unknown);
        return groups.fetchOffsets(call.context(), known, requireStable).thenApply(fetched -> {
            if (fetched.errorCode() == Errors.NONE.code()) fetched.topics().addAll(unknown);
            return fetched;
        });
    }

    private OffsetFetchRequestGroup knownPart(OffsetFetchRequestGroup group, List<OffsetFetchResponseTopics> unknown) {
        List<OffsetFetchRequestTopics> known = new ArrayList<>(group.topics().size());
        ClusterImage image = metadata.image();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            Optional<TopicImage> found = image.topic(topic.topicId());
            if (found.isEmpty()) unknown.add(unknownTopic(topic));
            else known.add(topic.setName(found.get().name()));
        }
        return group.setTopics(known);
    }

    private static OffsetFetchResponseTopics unknownTopic(OffsetFetchRequestTopics topic) {
        OffsetFetchResponseTopics unknown = new OffsetFetchResponseTopics().setTopicId(topic.topicId());
        for (int partition : topic.partitionIndexes()) {
            unknown.partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(partition)
                            .setErrorCode(Errors.UNKNOWN_TOPIC_ID.code())
                            .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                            .setCommittedLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH)
                            .setMetadata(OffsetFetchResponse.NO_METADATA));
        }
        return unknown;
    }

    /// Topics that no longer have an id cannot be named in this version, and are left out.
    private OffsetFetchResponseGroup withIds(OffsetFetchResponseGroup all) {
        ClusterImage image = metadata.image();
        List<OffsetFetchResponseTopics> named = new ArrayList<>(all.topics().size());
        for (OffsetFetchResponseTopics topic : all.topics()) {
            if (topic.topicId().equals(Uuid.ZERO_UUID)) {
                topic.setTopicId(image.topic(topic.name()).map(TopicImage::id).orElse(Uuid.ZERO_UUID));
            }
            if (!topic.topicId().equals(Uuid.ZERO_UUID)) named.add(topic);
        }
        return all.setTopics(named);
    }
}
