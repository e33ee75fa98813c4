package io.chronik.it.streams;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;

/// The raw requests of a member of a streams group.
public final class StreamsRequests {
    private StreamsRequests() {}

    /// With one subtopology that reads `sources` and has no state.
    public static StreamsGroupHeartbeatRequestData join(String group, String member, List<String> sources) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(sources))))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    /// A description with one source node, which is called `read`.
    public static StreamsGroupTopologyDescriptionUpdateRequestData description(
            String group, String member, List<String> sources) {
        var source = new TopologyDescriptionNode()
                .setName("read")
                .setNodeType((byte) 1)
                .setSourceTopics(sources);
        return new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setTopologyDescription(new TopologyDescription()
                        .setSubtopologies(List.of(new TopologyDescriptionSubtopology()
                                .setSubtopologyId("0")
                                .setNodes(List.of(source)))));
    }
}
