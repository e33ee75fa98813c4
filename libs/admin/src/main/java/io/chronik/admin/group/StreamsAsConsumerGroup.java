package io.chronik.admin.group;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/// A streams group in the shape of a consumer group, whose offsets, lag and resets work alike. A member is assigned the
/// input partitions of its active tasks.
final class StreamsAsConsumerGroup extends ConsumerGroupDescription {
    private final List<StreamsMember> streamsMembers;

    StreamsAsConsumerGroup(StreamsGroupDescription group) {
        super(
                group.groupId(),
                false,
                consumers(group),
                group.assignorName().orElse(""),
                GroupType.STREAMS,
                group.groupState(),
                group.coordinator(),
                group.authorizedOperations(),
                Optional.of(group.groupEpoch()),
                Optional.of(group.targetAssignmentEpoch()));
        this.streamsMembers = group.members().stream()
                .map(StreamsMember::of)
                .sorted(Comparator.comparing(StreamsMember::clientId).thenComparing(StreamsMember::memberId))
                .toList();
    }

    List<StreamsMember> streamsMembers() {
        return streamsMembers;
    }

    private static List<MemberDescription> consumers(StreamsGroupDescription group) {
        Map<String, List<String>> inputs = new HashMap<>();
        group.subtopologies().forEach(part -> inputs.put(part.subtopologyId(), TopologyGraph.inputs(part)));
        return group.members().stream().map(member -> consumer(member, inputs)).toList();
    }

    private static MemberDescription consumer(StreamsGroupMemberDescription member, Map<String, List<String>> inputs) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (var tasks : member.assignment().activeTasks()) {
            for (String topic : inputs.getOrDefault(tasks.subtopologyId(), List.of()))
                tasks.partitions().forEach(partition -> partitions.add(new TopicPartition(topic, partition)));
        }
        return new MemberDescription(
                member.memberId(),
                member.instanceId(),
                member.rackId(),
                member.clientId(),
                member.clientHost(),
                new MemberAssignment(partitions),
                Optional.empty(),
                Optional.of(member.memberEpoch()),
                Optional.empty());
    }
}
