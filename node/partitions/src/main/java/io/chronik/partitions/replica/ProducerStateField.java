package io.chronik.partitions.replica;

import io.chronik.base.Tags;
import io.chronik.log.config.StateFormat;
import io.chronik.log.producer.ProducerSnapshot;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// The state of a partition's producers at the leader's local start offset, as a tagged field of an
/// OFFSET_OUT_OF_RANGE response to a follower. The follower copies only the local tail, and could otherwise not
/// recognize the retry of an older batch once it leads.
final class ProducerStateField {
    private ProducerStateField() {}

    static PartitionData add(PartitionData response, Optional<ProducerSnapshot> producers, StateFormat format) {
        producers.ifPresent(snapshot -> response.unknownTaggedFields()
                .add(new RawTaggedField(
                        Tags.PRODUCER_STATE, snapshot.encode(format).array())));
        return response;
    }

    static Optional<ProducerSnapshot> in(PartitionData response) {
        return response.unknownTaggedFields().stream()
                .filter(field -> field.tag() == Tags.PRODUCER_STATE)
                .findFirst()
                .flatMap(field -> ProducerSnapshot.decode(ByteBuffer.wrap(field.data())));
    }
}
