package io.chronik.server.controller;

import io.chronik.metadata.controller.topics.TopicIds;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// By what the controller knows a request that comes to it again, for its answer was lost: a tagged field, which the
/// node writes that the request came to. What a client may have put there is gone by then (see [Requester]).
final class IdempotencyKey {
    /// Far above the tags that Kafka gives to fields.
    private static final int TAG = 30_018;

    private IdempotencyKey() {}

    /// Each time that something is asked for it is another request.
    static void renew(ApiMessage request) {
        List<RawTaggedField> tags = request.unknownTaggedFields();
        tags.removeIf(tag -> tag.tag() == TAG);
        Uuid mark = Uuid.randomUuid();
        byte[] field = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(mark.getMostSignificantBits())
                .putLong(mark.getLeastSignificantBits())
                .array();
        tags.add(new RawTaggedField(TAG, field));
    }

    static TopicIds topicIds(ApiMessage request) {
        for (RawTaggedField tag : request.unknownTaggedFields()) {
            if (tag.tag() != TAG) continue;
            ByteBuffer field = ByteBuffer.wrap(tag.data());
            return new IdempotentTopicIds(new Uuid(field.getLong(), field.getLong()));
        }
        return _ -> Uuid.randomUuid(); // A node of an earlier release marks nothing.
    }
}
