package io.chronik.admin.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/// Asks a leader where epochs end. After an unclean election, a commit can be beyond the end of its leader epoch, and
/// its consumer then goes on at that end (KIP-320).
public final class EpochEnds {
    /// @param currentEpoch that the leader must have, or -1
    public record Epoch(TopicPartition partition, int epoch, int currentEpoch) {}

    private EpochEnds() {}

    /// An epoch is missing if its partition has an error, and has `Long.MAX_VALUE` if the leader does not know it.
    public static Map<Epoch, Long> of(
            Collection<Epoch> epochs,
            Function<OffsetsForLeaderEpochRequest.Builder, OffsetsForLeaderEpochResponse> leader) {
        Map<Epoch, Long> ends = new HashMap<>();
        for (List<Epoch> rest = epochs.stream().distinct().toList(); !rest.isEmpty(); ) {
            // A request has each partition once.
            Map<TopicPartition, Epoch> asked = new HashMap<>();
            List<Epoch> later = new ArrayList<>();
            for (Epoch epoch : rest) if (asked.putIfAbsent(epoch.partition, epoch) != null) later.add(epoch);
            for (var topic : leader.apply(requestOf(asked.values())).data().topics()) {
                for (var answer : topic.partitions()) {
                    Epoch epoch = asked.get(new TopicPartition(topic.topic(), answer.partition()));
                    if (epoch != null && answer.errorCode() == Errors.NONE.code())
                        ends.put(epoch, answer.endOffset() < 0 ? Long.MAX_VALUE : answer.endOffset());
                }
            }
            rest = later;
        }
        return ends;
    }

    private static OffsetsForLeaderEpochRequest.Builder requestOf(Collection<Epoch> epochs) {
        var topics = new OffsetForLeaderTopicCollection();
        for (Epoch epoch : epochs) {
            String name = epoch.partition.topic();
            if (topics.find(name) == null) topics.add(new OffsetForLeaderTopic().setTopic(name));
            topics.find(name)
                    .partitions()
                    .add(new OffsetForLeaderPartition()
                            .setPartition(epoch.partition.partition())
                            .setLeaderEpoch(epoch.epoch)
                            .setCurrentLeaderEpoch(epoch.currentEpoch));
        }
        return OffsetsForLeaderEpochRequest.Builder.forConsumer(topics);
    }
}
