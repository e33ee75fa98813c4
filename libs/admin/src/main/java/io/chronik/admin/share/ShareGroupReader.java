package io.chronik.admin.share;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Reads the state of share groups. Against a broker without the queue status, such as Apache Kafka, the result has
/// only the members, start offsets and lag. Every method blocks.
///
/// @param transport sends a request with [QueueStatusRequest#extension]
public record ShareGroupReader(
        NodeClient nodeClient, Function<QueueStatusRequest, QueueStatusRequest.Response> transport) {
    /// The most holds that a node lists for one partition.
    public static final int ALL_HOLDS = 10_000;

    public ShareGroupReader(NodeClient nodeClient, ExtensionClient extensions) {
        this(nodeClient, request -> extensions.send(QueueStatusRequest.extension(), request));
    }

    /// `maxHolds` is for each partition.
    public List<ShareGroupDetails> details(List<ShareGroupDescription> groups, int maxHolds) {
        List<ShareOffsets.Entry> offsets = offsets(groups);
        Map<QueuePartition, QueueStatus.Result> statuses =
                statuses(offsets.stream().map(ShareOffsets.Entry::id).toList(), maxHolds);
        Map<String, List<ShareOffsets.Entry>> byGroup =
                offsets.stream().collect(groupingBy(entry -> entry.id().group()));
        return groups.stream()
                .map(group -> detailsOf(group, byGroup.getOrDefault(group.groupId(), List.of()), statuses))
                .toList();
    }

    /// The partitions of the groups, with one request to each coordinator.
    public List<ShareOffsets.Entry> offsets(List<ShareGroupDescription> groups) {
        Map<Node, List<String>> byCoordinator = groups.stream()
                .collect(groupingBy(
                        ShareGroupDescription::coordinator, mapping(ShareGroupDescription::groupId, toList())));
        List<ShareOffsets.Entry> offsets = new ArrayList<>();
        byCoordinator.forEach((node, names) -> offsets.addAll(ShareOffsets.of(nodeClient, node, names)));
        return offsets;
    }

    private Map<QueuePartition, QueueStatus.Result> statuses(List<QueuePartition> partitions, int maxHolds) {
        Map<QueuePartition, QueueStatus.Result> statuses = new HashMap<>();
        try {
            for (List<QueuePartition> some : partitions.stream()
                    .gather(Gatherers.windowFixed(QueueStatusRequest.MAX_PARTITIONS))
                    .toList()) {
                List<QueueStatus.Result> results =
                        transport.apply(new QueueStatusRequest(some, maxHolds)).partitions();
                for (int i = 0; i < results.size(); i++) statuses.put(some.get(i), results.get(i));
            }
        } catch (Failure failure) {
            if (!ExtensionClient.isUnsupported(failure)) throw failure;
        }
        return statuses;
    }

    static ShareGroupDetails detailsOf(
            ShareGroupDescription group,
            List<ShareOffsets.Entry> offsets,
            Map<QueuePartition, QueueStatus.Result> statuses) {
        Map<String, ShareGroupDetails.Member> members = new TreeMap<>();
        group.members().forEach(member -> members.put(member.consumerId(), member(member)));
        Node coordinator = group.coordinator();
        return new ShareGroupDetails(
                        group.groupId(),
                        coordinator.host() + ":" + coordinator.port(),
                        coordinator.id(),
                        GroupType.SHARE.toString(),
                        group.groupState().toString(),
                        members.size(),
                        0,
                        null,
                        null,
                        List.of(),
                        List.copyOf(members.values()))
                .with(offsets.stream()
                        .map(entry -> row(entry, statuses.get(entry.id()), members))
                        .toList());
    }

    private static ShareGroupDetails.Member member(ShareMemberDescription member) {
        Map<String, String> partitions = member.assignment().topicPartitions().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .collect(groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        mapping(partition -> Integer.toString(partition.partition()), joining(","))));
        List<String> assignment = partitions.entrySet().stream()
                .map(topic -> topic.getKey() + ":" + topic.getValue())
                .toList();
        return new ShareGroupDetails.Member(member.consumerId(), member.clientId(), member.host(), assignment);
    }

    private static ShareGroupDetails.Row row(
            ShareOffsets.Entry entry,
            QueueStatus.@Nullable Result result,
            Map<String, ShareGroupDetails.Member> members) {
        QueuePartition id = entry.id();
        QueueStatus status = result == null ? null : result.status().orElse(null);
        if (status == null) {
            String error = result == null ? entry.error() : result.error().orElse(null);
            return new ShareGroupDetails.Row(
                    id.topic(),
                    id.partition(),
                    entry.startOffset(),
                    null,
                    error == null ? entry.lag() : null,
                    null,
                    null,
                    List.of(),
                    null,
                    error,
                    List.of());
        }
        return new ShareGroupDetails.Row(
                id.topic(),
                id.partition(),
                status.startOffset(),
                status.endOffset(),
                status.records().unfinished(),
                status.oldestAgeMs().map(ageMs -> ageMs / 1_000).orElse(null),
                status.records(),
                status.holds().stream()
                        .map(hold -> hold(hold, members.get(hold.memberId())))
                        .toList(),
                status.stall().map(QueueStatus.Stall::message).orElse(null),
                null,
                status.notes());
    }

    private static ShareGroupDetails.Hold hold(QueueStatus.Hold hold, ShareGroupDetails.@Nullable Member member) {
        return new ShareGroupDetails.Hold(
                hold.firstOffset(),
                hold.lastOffset(),
                hold.deliveryCount(),
                hold.expiresMs(),
                hold.memberId(),
                member == null ? null : member.clientId(),
                member == null ? null : member.host());
    }
}
