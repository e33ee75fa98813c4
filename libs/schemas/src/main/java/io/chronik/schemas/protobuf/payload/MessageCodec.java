package io.chronik.schemas.protobuf.payload;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import java.nio.ByteBuffer;

record MessageCodec(MessageLayout layout, MessageLayouts layouts) implements PayloadCodec {
    @Override
    public void validate(ByteBuffer payload) throws InvalidPayloadException {
        try {
            ProtobufValidator.validate(layout, new WireReader(payload), 0);
        } catch (Mismatch e) {
            throw e.in(layout);
        }
    }

    @Override
    public String toJson(ByteBuffer payload) throws InvalidPayloadException {
        return print(payload, false);
    }

    String print(ByteBuffer payload, boolean isTyped) throws InvalidPayloadException {
        validate(payload);
        try {
            return JsonPrinter.print(MessageView.of(layout, payload, 0), layouts, isTyped);
        } catch (Mismatch e) {
            throw e.in(layout);
        }
    }

    @Override
    public byte[] fromJson(String json) throws InvalidPayloadException {
        try {
            byte[] payload = new JsonEncoder(layouts).encode(layout, json);
            // Finds the required fields that are missing.
            validate(ByteBuffer.wrap(payload));
            return payload;
        } catch (Mismatch e) {
            throw e.in(layout);
        }
    }

    /// The number of unknown fields in the payload; the highest `int` if it is not valid.
    int misfit(ByteBuffer payload) {
        try {
            return ProtobufValidator.validate(layout, new WireReader(payload), 0);
        } catch (Mismatch e) {
            return Integer.MAX_VALUE;
        }
    }
}
