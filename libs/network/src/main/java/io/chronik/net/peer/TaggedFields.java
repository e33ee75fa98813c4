package io.chronik.net.peer;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Reads the fields that nodes add to Kafka's messages.
public final class TaggedFields {
    private TaggedFields() {}

    /// Empty also if the field is shorter than `minBytes`.
    public static Optional<ByteBuffer> find(ApiMessage message, int tag, int minBytes) {
        for (RawTaggedField field : message.unknownTaggedFields()) {
            if (field.tag() == tag && field.size() >= minBytes) return Optional.of(ByteBuffer.wrap(field.data()));
        }
        return Optional.empty();
    }
}
