package io.chronik.net.peer;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Writes and reads the fields that nodes add to Kafka's messages.
public final class TaggedFields {
    private TaggedFields() {}

    /// Returns `message`. Tags must be added in ascending order.
    public static <M extends Message> M add(M message, int tag, byte[] content) {
        message.unknownTaggedFields().add(new RawTaggedField(tag, content));
        return message;
    }

    public static <M extends Message> M addLong(M message, int tag, long value) {
        return add(message, tag, ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    public static Optional<ByteBuffer> find(Message message, int tag) {
        return find(message, tag, 0);
    }

    /// Empty also if the field is shorter than `minBytes`.
    public static Optional<ByteBuffer> find(Message message, int tag, int minBytes) {
        for (RawTaggedField field : message.unknownTaggedFields()) {
            if (field.tag() == tag && field.size() >= minBytes) return Optional.of(ByteBuffer.wrap(field.data()));
        }
        return Optional.empty();
    }

    /// Empty also if the field has another size.
    public static Optional<Long> findLong(Message message, int tag) {
        return find(message, tag).filter(in -> in.remaining() == Long.BYTES).map(ByteBuffer::getLong);
    }
}
