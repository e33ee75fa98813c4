package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.Subtopology;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicInfo;
import org.jspecify.annotations.Nullable;

/// Estimates of the heap that the parts of a streams group take, in addition to [GroupCosts].
final class StreamsCosts {
    static final long GROUP_BYTES = 5_000;
    private static final long SUBTOPOLOGY_BYTES = 1_500;
    /// A topic is in the stored topology, the configured one, the ledger's copy, and the index of groups by topic.
    private static final long TOPIC_BYTES = 1_200;
    private static final long ENTRY_BYTES = 250;
    private static final int COPIES = 2;

    private StreamsCosts() {}

    /// The cost of a topology without its description.
    static long topology(StreamsGroupTopologyValue topology) {
        long bytes = SUBTOPOLOGY_BYTES;
        for (Subtopology part : topology.subtopologies()) {
            bytes += SUBTOPOLOGY_BYTES + COPIES * GroupCosts.text(part.subtopologyId());
            for (String name : part.sourceTopics()) bytes += topic(name);
            for (String name : part.repartitionSinkTopics()) bytes += topic(name);
            for (TopicInfo topic : part.repartitionSourceTopics()) bytes += topic(topic);
            for (TopicInfo topic : part.stateChangelogTopics()) bytes += topic(topic);
            for (var group : part.copartitionGroups()) {
                int indexCount = group.sourceTopics().size()
                        + group.sourceTopicRegex().size()
                        + group.repartitionSourceTopics().size();
                bytes += COPIES * (ENTRY_BYTES + 24L * indexCount);
            }
        }
        return bytes;
    }

    private static long topic(String name) {
        return TOPIC_BYTES + COPIES * GroupCosts.text(name);
    }

    private static long topic(TopicInfo topic) {
        long bytes = topic(topic.name());
        if (topic.topicConfigs() == null) return bytes;
        for (var config : topic.topicConfigs()) bytes += COPIES * entry(config.key(), config.value());
        return bytes;
    }

    /// The target and the current assignment of all tasks. A subtopology has a task for each partition of its largest
    /// source. A repartition topic that does not exist yet counts like the largest source of the topology.
    static long tasks(StreamsGroupTopologyValue topology, ClusterImage image) {
        int largest = topology.subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .mapToInt(name -> partitionCount(image, name, 0))
                .max()
                .orElse(0);
        long bytes = 0;
        for (Subtopology part : topology.subtopologies()) {
            int count = 0;
            for (String name : part.sourceTopics()) count = Math.max(count, partitionCount(image, name, 0));
            for (TopicInfo topic : part.repartitionSourceTopics())
                count = Math.max(count, partitionCount(image, topic.name(), largest));
            bytes += 2 * tasks(part.subtopologyId(), count);
        }
        return bytes;
    }

    private static int partitionCount(ClusterImage image, String topic, int ifMissing) {
        return image.topic(topic).map(known -> known.partitions().size()).orElse(ifMissing);
    }

    static long target(StreamsGroupTargetAssignmentMemberValue target) {
        return Stream.of(target.activeTasks(), target.standbyTasks(), target.warmupTasks())
                .flatMap(List::stream)
                .mapToLong(ids -> tasks(ids.subtopologyId(), ids.partitions().size()))
                .sum();
    }

    static long current(StreamsGroupCurrentMemberAssignmentValue current) {
        return Stream.of(
                        current.activeTasks(),
                        current.standbyTasks(),
                        current.warmupTasks(),
                        current.activeTasksPendingRevocation(),
                        current.standbyTasksPendingRevocation(),
                        current.warmupTasksPendingRevocation())
                .flatMap(List::stream)
                .mapToLong(ids -> tasks(ids.subtopologyId(), ids.partitions().size()))
                .sum();
    }

    private static long tasks(String subtopologyId, int count) {
        return GroupCosts.assigned(count) + GroupCosts.text(subtopologyId);
    }

    static long member(StreamsGroupMemberMetadataKey key, StreamsGroupMemberMetadataValue member) {
        return GroupCosts.member(key.groupId(), key.memberId(), member.instanceId(), member.clientId())
                + GroupCosts.text(member.rackId())
                + GroupCosts.text(member.processId())
                + (member.userEndpoint() == null
                        ? 0
                        : entry(member.userEndpoint().host(), null))
                + member.clientTags().stream()
                        .mapToLong(tag -> entry(tag.key(), tag.value()))
                        .sum();
    }

    /// The member as far as `request` describes it: a heartbeat omits what has not changed.
    static long member(StreamsGroupHeartbeatRequestData request, String clientId) {
        long bytes = GroupCosts.member(request.groupId(), request.memberId(), request.instanceId(), clientId)
                + GroupCosts.text(request.rackId())
                + GroupCosts.text(request.processId())
                + (request.userEndpoint() == null
                        ? 0
                        : entry(request.userEndpoint().host(), null));
        if (request.clientTags() == null) return bytes;
        for (var tag : request.clientTags()) bytes += entry(tag.key(), tag.value());
        return bytes;
    }

    static long taskOffsets(List<TaskOffset> offsets) {
        return offsets.stream()
                .mapToLong(offset -> entry(offset.subtopologyId(), null))
                .sum();
    }

    private static long entry(String key, @Nullable String value) {
        return ENTRY_BYTES + GroupCosts.text(key) + GroupCosts.text(value);
    }
}
