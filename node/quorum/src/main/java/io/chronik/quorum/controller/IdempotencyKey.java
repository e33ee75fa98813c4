package io.chronik.quorum.controller;

import io.chronik.base.Tags;
import io.chronik.metadata.controller.topics.TopicIds;
import io.chronik.net.peer.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// A tagged field by which the controller recognizes a request that is retried after its response was lost. The
/// node that received the request writes it, after [Requester] has removed any tagged fields of the client.
final class IdempotencyKey {
    private IdempotencyKey() {}

    /// Gives the request a new key. Each submission is a new request; only its retries share the key.
    static void renew(ApiMessage request) {
        List<RawTaggedField> tags = request.unknownTaggedFields();
        tags.removeIf(tag -> tag.tag() == Tags.IDEMPOTENCY_KEY);
        Uuid mark = Uuid.randomUuid();
        byte[] field = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(mark.getMostSignificantBits())
                .putLong(mark.getLeastSignificantBits())
                .array();
        tags.add(new RawTaggedField(Tags.IDEMPOTENCY_KEY, field));
        tags.sort(Comparator.comparingInt(RawTaggedField::tag)); // The protocol requires ascending tags.
    }

    static TopicIds topicIds(ApiMessage request) {
        return TaggedFields.find(request, Tags.IDEMPOTENCY_KEY)
                .<TopicIds>map(field -> new IdempotentTopicIds(new Uuid(field.getLong(), field.getLong())))
                .orElse(_ -> Uuid.randomUuid()); // Nodes of earlier releases send no key.
    }
}
