package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.coverage.CoveredPartitions.Gap;
import io.chronik.groups.coordinator.coverage.ShareCoverage;
import io.chronik.groups.coordinator.request.RequestTexts;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.coordinator.common.runtime.CoordinatorOperationExceptionHelper;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.share.SharePartitionKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The share groups (KIP-932) among [Groups]. Threads, futures and errors are as there.
public final class ShareGroups {
    private static final Logger LOG = LoggerFactory.getLogger(ShareGroups.class);

    /// How long a description waits for missing states.
    private static final long PATIENCE_MS = 1_000;

    private final Groups groups;
    private final Supplier<ClusterImage> image;
    private final Supplier<ShareStateAdmin> states;
    private final ShareHeartbeats heartbeats;

    /// `image` is the node's current one.
    public ShareGroups(Groups groups, Supplier<ClusterImage> image, Supplier<ShareStateAdmin> states) {
        this.states = states;
        this.groups = groups;
        this.image = image;
        this.heartbeats = new ShareHeartbeats(image);
    }

    public CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(
            AuthorizableRequestContext context, ShareGroupHeartbeatRequestData request) {
        return groups.ask(shards -> {
            RequestTexts.check(request);
            RequestTexts.check("client id", context.clientId(), 0);
            return new ShareAdmission(shards.admission())
                    .heartbeat(request, context.clientId(), () -> heartbeats.heartbeat(shards, context, request));
        });
    }

    /// The groups' descriptions, in no particular order.
    public CompletableFuture<List<ShareGroupDescribeResponseData.DescribedGroup>> describe(
            AuthorizableRequestContext context, List<String> groupIds) {
        return groups.ask(shards -> shards.library().shareGroupDescribe(context, groupIds));
    }

    /// `topics` null in `group` asks for every partition of its topics.
    public CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describeOffsets(
            AuthorizableRequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        return groups.ask(shards -> remainingGaps(shards.coverage(), group.groupId())
                .thenCompose(gaps -> group.topics() == null
                        ? shards.library()
                                .describeShareGroupAllOffsets(context, group)
                                .thenApply(described ->
                                        gaps.isPresent() ? withGaps(described, gaps.get()) : withUnknownGaps(described))
                        : shards.library().describeShareGroupOffsets(context, group))
                .thenCompose(this::withRedriven));
    }

    /// Workers that are scaled by the lag must also start for redriven jobs. Without their count, it is unknown.
    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> withRedriven(
            DescribeShareGroupOffsetsResponseGroup described) {
        if (described.topics().isEmpty()) return CompletableFuture.completedFuture(described);
        return states.get().redrivenCounts(described.groupId()).handle((counts, failure) -> {
            for (var topic : described.topics()) {
                for (var partition : topic.partitions()) {
                    if (partition.lag() < 0 || partition.errorCode() != Errors.NONE.code()) continue;
                    var key = SharePartitionKey.getInstance(
                            described.groupId(), topic.topicId(), partition.partitionIndex());
                    partition.setLag(failure == null ? partition.lag() + counts.getOrDefault(key, 0L) : -1);
                }
            }
            return described;
        });
    }

    /// Empty on another node than the coordinator, and while that is loading.
    private static CompletableFuture<Optional<List<Gap>>> remainingGaps(ShareCoverage coverage, String groupId) {
        return coverage.gaps(groupId)
                .thenCompose(gaps -> gaps.isEmpty()
                        ? CompletableFuture.completedFuture(gaps)
                        : coverage.cover(groupId, PATIENCE_MS).thenApply(covered -> covered ? List.<Gap>of() : gaps))
                .handle((gaps, _) -> Optional.ofNullable(gaps));
    }

    /// Kafka's description decides what fails. If it succeeds, this node has only just become the coordinator.
    private static DescribeShareGroupOffsetsResponseGroup withUnknownGaps(
            DescribeShareGroupOffsetsResponseGroup described) {
        if (described.errorCode() != Errors.NONE.code()) return described;
        return new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(described.groupId())
                .setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
    }

    /// Kafka leaves out a partition without a state, so that the group's lag would seem complete.
    private static DescribeShareGroupOffsetsResponseGroup withGaps(
            DescribeShareGroupOffsetsResponseGroup described, List<Gap> gaps) {
        if (described.errorCode() != Errors.NONE.code()) return described;
        for (Gap gap : gaps) {
            var topic = described.topics().stream()
                    .filter(listed -> listed.topicId().equals(gap.topicId()))
                    .findAny()
                    .orElse(null);
            if (topic == null) {
                topic = new DescribeShareGroupOffsetsResponseTopic()
                        .setTopicId(gap.topicId())
                        .setTopicName(gap.topic());
                described.topics().add(topic);
            }
            Set<Integer> missing = new TreeSet<>(gap.startOffsets().keySet());
            topic.partitions().forEach(partition -> missing.remove(partition.partitionIndex()));
            for (int partition : missing) {
                topic.partitions()
                        .add(new DescribeShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition)
                                .setStartOffset(-1)
                                .setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                                .setErrorMessage("The group's state for this partition is not stored yet."));
            }
        }
        return described;
    }

    /// Creates the group if necessary. No partition in `request` is negative: the caller has checked them.
    public CompletableFuture<AlterShareGroupOffsetsResponseData> alterOffsets(
            AuthorizableRequestContext context, AlterShareGroupOffsetsRequestData request) {
        return groups.ask(shards -> {
            RequestTexts.check("group id", request.groupId(), 0);
            Supplier<CompletableFuture<AlterShareGroupOffsetsResponseData>> reset =
                    () -> shards.library().alterShareGroupOffsets(context, request.groupId(), request);
            if (request.groupId().isEmpty()) return reset.get();
            return new ShareAdmission(shards.admission())
                    .reset(request, () -> shards.coverage().whenCovered(request.groupId(), partlyReset(request), reset))
                    .exceptionally(failure ->
                            rejection(request, failure, AlterShareGroupOffsetsRequest::getErrorResponseData));
        });
    }

    /// The topics of which `request` names some partitions but not all. If one is new to the group, the others must
    /// not be taken for added partitions.
    private List<TopicImage> partlyReset(AlterShareGroupOffsetsRequestData request) {
        List<TopicImage> topics = new ArrayList<>();
        for (var asked : request.topics()) {
            image.get().topic(asked.topicName()).ifPresent(topic -> {
                int count = topic.partitions().size();
                long named = asked.partitions().stream()
                        .mapToInt(partition -> partition.partitionIndex())
                        .filter(index -> index < count)
                        .distinct()
                        .count();
                if (named > 0 && named < count) topics.add(topic);
            });
        }
        return topics;
    }

    public CompletableFuture<DeleteShareGroupOffsetsResponseData> deleteOffsets(
            AuthorizableRequestContext context, DeleteShareGroupOffsetsRequestData request) {
        return groups.ask(shards -> {
            Supplier<CompletableFuture<DeleteShareGroupOffsetsResponseData>> delete =
                    () -> shards.library().deleteShareGroupOffsets(context, request);
            if (request.groupId().isEmpty()) return delete.get();
            return shards.coverage()
                    .whenCovered(request.groupId(), List.of(), delete)
                    .exceptionally(failure ->
                            rejection(request, failure, DeleteShareGroupOffsetsRequest::getErrorDeleteResponseData));
        });
    }

    /// Turns a failed write into the error that Kafka's coordinator gives for its own.
    private static <T> T rejection(Object request, Throwable failure, BiFunction<Errors, String, T> response) {
        return CoordinatorOperationExceptionHelper.handleOperationException(
                "change-share-offsets", request, failure, response, LOG);
    }
}
