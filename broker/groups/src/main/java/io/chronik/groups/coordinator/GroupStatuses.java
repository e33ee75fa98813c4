package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.coordinator.Results;
import io.chronik.server.recovery.OffsetRewinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Builds each [GroupStatus] from ordinary list, describe and offset requests. It keeps no state, so it costs
/// nothing between calls. Share groups have no committed offsets, and are left out.
record GroupStatuses(Groups groups, ClusterImage image) {
    CompletableFuture<List<GroupStatus>> all() {
        return groups.listGroups(InternalContext.of(ApiKeys.LIST_GROUPS), new ListGroupsRequestData())
                .thenCompose(listed -> {
                    Errors error = Errors.forCode(listed.errorCode());
                    return error == Errors.NONE
                            ? statusesOf(listed.groups().stream()
                                    .filter(group -> !typeOf(group).equals("share"))
                                    .toList())
                            : CompletableFuture.failedFuture(error.exception());
                });
    }

    private CompletableFuture<List<GroupStatus>> statusesOf(List<ListedGroup> listed) {
        CompletableFuture<Map<String, Set<String>>> members = memberIds(listed);
        List<CompletableFuture<GroupStatus>> statuses = new ArrayList<>(listed.size());
        for (ListedGroup group : listed) {
            statuses.add(offsets(group.groupId()).thenCombine(members, (offsets, ids) -> status(group, ids, offsets)));
        }
        return Results.ofAll(statuses);
    }

    private static GroupStatus status(
            ListedGroup group, Map<String, Set<String>> memberIds, List<GroupStatus.Offset> offsets) {
        return new GroupStatus(
                group.groupId(),
                typeOf(group),
                group.groupState(),
                memberIds.getOrDefault(group.groupId(), Set.of()),
                offsets);
    }

    private static String typeOf(ListedGroup group) {
        return group.groupType().toLowerCase(Locale.ROOT);
    }

    /// A group that went away meanwhile has none.
    private CompletableFuture<Map<String, Set<String>>> memberIds(List<ListedGroup> listed) {
        Map<String, Set<String>> ids = new ConcurrentHashMap<>();
        var classic = groups.describeGroups(InternalContext.of(ApiKeys.DESCRIBE_GROUPS), idsOf(listed, "classic"))
                .thenAccept(described -> described.forEach(
                        group -> ids.put(group.groupId(), setOf(group.members(), member -> member.memberId()))));
        var consumer = groups.consumerGroupDescribe(
                        InternalContext.of(ApiKeys.CONSUMER_GROUP_DESCRIBE), idsOf(listed, "consumer"))
                .thenAccept(described -> described.forEach(
                        group -> ids.put(group.groupId(), setOf(group.members(), member -> member.memberId()))));
        List<String> streamsIds = idsOf(listed, "streams");
        var streams = streamsIds.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : new StreamsGroups(groups)
                        .describe(InternalContext.of(ApiKeys.STREAMS_GROUP_DESCRIBE), streamsIds, false)
                        .thenAccept(described -> described.forEach(group ->
                                ids.put(group.groupId(), setOf(group.members(), member -> member.memberId()))));
        return CompletableFuture.allOf(classic, consumer, streams).thenApply(_ -> ids);
    }

    private static List<String> idsOf(List<ListedGroup> listed, String type) {
        return listed.stream()
                .filter(group -> typeOf(group).equals(type))
                .map(ListedGroup::groupId)
                .toList();
    }

    private static <T> Set<String> setOf(List<T> members, Function<T, String> idOf) {
        return members.stream().map(idOf).collect(Collectors.toSet());
    }

    private CompletableFuture<List<GroupStatus.Offset>> offsets(String groupId) {
        OffsetFetchRequestGroup everything =
                new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null);
        return groups.fetchOffsets(InternalContext.of(ApiKeys.OFFSET_FETCH), everything, false)
                .thenApply(this::offsetsOf);
    }

    private List<GroupStatus.Offset> offsetsOf(OffsetFetchResponseGroup group) {
        List<GroupStatus.Offset> offsets = new ArrayList<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    if (partition.errorCode() == Errors.NONE.code()) {
                        offsets.add(new GroupStatus.Offset(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                positionOf(topic.name(), partition)));
                    }
                }));
        return offsets;
    }

    /// The coordinator has already moved back the commits without an epoch.
    private long positionOf(String topic, OffsetFetchResponsePartitions commit) {
        return image.topic(topic)
                .filter(_ -> commit.committedLeaderEpoch() >= 0)
                .map(known -> OffsetRewinds.validOffsetInEpoch(
                        image,
                        known.id(),
                        commit.partitionIndex(),
                        commit.committedOffset(),
                        commit.committedLeaderEpoch()))
                .orElse(commit.committedOffset());
    }
}
