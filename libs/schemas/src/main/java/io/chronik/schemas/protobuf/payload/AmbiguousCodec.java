package io.chronik.schemas.protobuf.payload;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import java.nio.ByteBuffer;

/// Reads a payload that is one of two messages as the one that fits it better. A tie goes to `preferred`.
record AmbiguousCodec(MessageCodec preferred, MessageCodec other) implements PayloadCodec {
    @Override
    public void validate(ByteBuffer payload) throws InvalidPayloadException {
        choose(payload).validate(payload);
    }

    @Override
    public String toJson(ByteBuffer payload) throws InvalidPayloadException {
        return choose(payload).toJson(payload);
    }

    @Override
    public byte[] fromJson(String json) throws InvalidPayloadException {
        return preferred.fromJson(json);
    }

    MessageCodec choose(ByteBuffer payload) {
        int misfit = preferred.misfit(payload);
        return misfit > 0 && other.misfit(payload) < misfit ? other : preferred;
    }
}
