package io.chronik.it.wire;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;

/// Requests about a share group's membership, offsets and stored state. Each concerns partition 0 of its topics.
public final class ShareGroupRequests {
    private ShareGroupRequests() {}

    public static ShareGroupHeartbeatRequestData heartbeat(String group, int epoch, List<String> topics) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("member")
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics);
    }

    /// Returns when the member has a partition.
    public static void join(WireClient wire, String group, String topic) {
        Awaitility.await("assignment of " + group)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    var joined = wire.call(
                            ApiKeys.SHARE_GROUP_HEARTBEAT,
                            1,
                            heartbeat(group, 0, List.of(topic)),
                            ShareGroupHeartbeatResponseData.class);
                    return joined.assignment() != null
                            && !joined.assignment().topicPartitions().isEmpty();
                });
    }

    /// Without `topics`, it asks for all.
    public static DescribeShareGroupOffsetsRequestData describeOffsets(List<String> groups, List<String> topics) {
        var request = new DescribeShareGroupOffsetsRequestData();
        for (String group : groups) {
            var asked = topics.stream()
                    .map(topic -> new DescribeShareGroupOffsetsRequestTopic()
                            .setTopicName(topic)
                            .setPartitions(List.of(0)))
                    .toList();
            request.groups()
                    .add(new DescribeShareGroupOffsetsRequestGroup()
                            .setGroupId(group)
                            .setTopics(topics.isEmpty() ? null : asked));
        }
        return request;
    }

    public static AlterShareGroupOffsetsRequestData alterOffsets(String group, List<String> topics, long offset) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        for (String topic : topics) {
            request.topics()
                    .add(new AlterShareGroupOffsetsRequestTopic()
                            .setTopicName(topic)
                            .setPartitions(
                                    List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(offset))));
        }
        return request;
    }

    public static DeleteShareGroupOffsetsRequestData deleteOffsets(String group, List<String> topics) {
        return new DeleteShareGroupOffsetsRequestData()
                .setGroupId(group)
                .setTopics(topics.stream()
                        .map(topic -> new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic))
                        .toList());
    }

    public static InitializeShareGroupStateRequestData initializeState(
            String group, Uuid topicId, int stateEpoch, long startOffset) {
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
                .setStateEpoch(stateEpoch)
                .setStartOffset(startOffset);
        return new InitializeShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new InitializeShareGroupStateRequestData.InitializeStateData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(partition))));
    }

    public static ReadShareGroupStateRequestData readState(String group, Uuid topicId, int leaderEpoch) {
        var partition = new ReadShareGroupStateRequestData.PartitionData().setLeaderEpoch(leaderEpoch);
        return new ReadShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(partition))));
    }

    public static WriteShareGroupStateRequestData writeState(
            String group, Uuid topicId, int stateEpoch, long startOffset) {
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setStateEpoch(stateEpoch)
                .setStartOffset(startOffset);
        return new WriteShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(partition))));
    }

    public static DeleteShareGroupStateRequestData deleteState(String group, Uuid topicId) {
        var partition = new DeleteShareGroupStateRequestData.PartitionData();
        return new DeleteShareGroupStateRequestData()
                .setGroupId(group)
                .setTopics(List.of(new DeleteShareGroupStateRequestData.DeleteStateData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(partition))));
    }

    public static ReadShareGroupStateSummaryRequestData readSummary(String group, Uuid topicId) {
        var partition = new ReadShareGroupStateSummaryRequestData.PartitionData();
        return new ReadShareGroupStateSummaryRequestData()
                .setGroupId(group)
                .setTopics(List.of(new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                        .setTopicId(topicId)
                        .setPartitions(List.of(partition))));
    }
}
