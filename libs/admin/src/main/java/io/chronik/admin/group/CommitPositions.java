package io.chronik.admin.group;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.LeaderRequest.Transport;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/// Where the consumers of some commits will go on, by their [EpochEnds]. Without a leader that responds, that is the
/// committed offset, as in Kafka's tools.
public record CommitPositions(Map<EpochEnds.Epoch, Long> ends) {
    public static Transport through(NodeClient nodes) {
        return (node, request) -> nodes.send(node, request, AbstractResponse.class);
    }

    /// @param commits by group
    public static CommitPositions of(
            Admin admin, Transport transport, Collection<Map<TopicPartition, OffsetAndMetadata>> commits) {
        List<EpochEnds.Epoch> epochs = commits.stream()
                .flatMap(ofGroup -> GroupReader.present(ofGroup).entrySet().stream())
                .flatMap(commit -> epochOf(commit.getKey(), commit.getValue()).stream())
                .toList();
        Map<EpochEnds.Epoch, Long> ends = new HashMap<>();
        if (epochs.isEmpty()) return new CommitPositions(ends);
        Map<TopicPartition, Node> leaders = Topics.leaders(Topics.existing(
                admin,
                epochs.stream()
                        .map(epoch -> epoch.partition().topic())
                        .distinct()
                        .toList()));
        epochs.stream()
                .filter(epoch -> leaders.containsKey(epoch.partition()))
                .collect(Collectors.groupingBy(epoch -> leaders.getOrDefault(epoch.partition(), Node.noNode())))
                .forEach((leader, led) -> {
                    try {
                        ends.putAll(EpochEnds.of(
                                led, request -> (OffsetsForLeaderEpochResponse) transport.send(leader, request)));
                    } catch (Failure _) {
                        // The other leaders may respond.
                    }
                });
        return new CommitPositions(ends);
    }

    public long of(TopicPartition partition, OffsetAndMetadata commit) {
        return Math.min(
                commit.offset(), epochOf(partition, commit).map(ends::get).orElse(Long.MAX_VALUE));
    }

    private static Optional<EpochEnds.Epoch> epochOf(TopicPartition partition, OffsetAndMetadata commit) {
        return commit.leaderEpoch().map(epoch -> new EpochEnds.Epoch(partition, epoch, -1));
    }
}
