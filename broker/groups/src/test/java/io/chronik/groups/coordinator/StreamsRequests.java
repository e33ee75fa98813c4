package io.chronik.groups.coordinator;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;

/// The requests of a Kafka Streams application.
public final class StreamsRequests {
    private StreamsRequests() {}

    /// Reads `source`, and has no state.
    public static Subtopology stateless(String source) {
        return new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(source));
    }

    public static Subtopology stateful(String source, TopicInfo changelog) {
        return stateless(source).setStateChangelogTopics(List.of(changelog));
    }

    public static StreamsGroupHeartbeatRequestData join(String group, String member, Subtopology... parts) {
        return heartbeat(group, member, 0)
                .setRebalanceTimeoutMs(60_000)
                .setProcessId("process-of-" + member)
                .setClientTags(List.of())
                .setTopology(new Topology().setSubtopologies(List.of(parts)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    public static StreamsGroupHeartbeatRequestData heartbeat(String group, String member, int epoch) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setMemberEpoch(epoch);
    }

    /// A description with a processor for each of `names`.
    public static StreamsGroupTopologyDescriptionUpdateRequestData description(
            String group, String member, List<String> names) {
        List<TopologyDescriptionNode> nodes = names.stream()
                .map(name -> new TopologyDescriptionNode().setName(name).setNodeType((byte) 2))
                .toList();
        return new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setTopologyDescription(new TopologyDescription()
                        .setSubtopologies(List.of(new TopologyDescriptionSubtopology()
                                .setSubtopologyId("0")
                                .setNodes(nodes))));
    }
}
