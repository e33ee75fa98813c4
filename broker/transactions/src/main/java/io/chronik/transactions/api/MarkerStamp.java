package io.chronik.transactions.api;

import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// A tagged field of WriteTxnMarkers, by which a leader recognizes a marker that its sender has given up and sent again
/// (`docs/design/coordinators.md`).
///
///     sender 8 | given up 8 | leader epoch 4, for each partition in the order of the request
///
/// @param sender a random number of the process
/// @param givenUp how many requests it had given up when it sent this one
/// @param leaderEpochs those that it is meant for
record MarkerStamp(long sender, long givenUp, Map<TopicPartition, Integer> leaderEpochs) {
    void putOn(WriteTxnMarkersRequestData request) {
        List<TopicPartition> partitions = partitionsOf(request);
        ByteBuffer field =
                ByteBuffer.allocate(sizeFor(partitions)).putLong(sender).putLong(givenUp);
        for (TopicPartition partition : partitions) field.putInt(leaderEpochs.getOrDefault(partition, -1));
        request.unknownTaggedFields().add(new RawTaggedField(Tags.MARKER_STAMP, field.array()));
    }

    /// An administrator's request has none.
    static Optional<MarkerStamp> of(WriteTxnMarkersRequestData request) {
        return TaggedFields.find(request, Tags.MARKER_STAMP).flatMap(field -> parse(field, partitionsOf(request)));
    }

    private static Optional<MarkerStamp> parse(ByteBuffer field, List<TopicPartition> partitions) {
        if (field.remaining() != sizeFor(partitions)) return Optional.empty();
        long sender = field.getLong();
        long givenUp = field.getLong();
        Map<TopicPartition, Integer> epochs = new HashMap<>();
        for (TopicPartition partition : partitions) epochs.put(partition, field.getInt());
        return Optional.of(new MarkerStamp(sender, givenUp, epochs));
    }

    private static int sizeFor(List<TopicPartition> partitions) {
        return 2 * Long.BYTES + partitions.size() * Integer.BYTES;
    }

    private static List<TopicPartition> partitionsOf(WriteTxnMarkersRequestData request) {
        return request.markers().stream()
                .flatMap(marker -> marker.topics().stream())
                .flatMap(topic ->
                        topic.partitionIndexes().stream().map(index -> new TopicPartition(topic.name(), index)))
                .toList();
    }
}
