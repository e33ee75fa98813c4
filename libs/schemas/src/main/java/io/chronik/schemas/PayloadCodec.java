package io.chronik.schemas;

import java.nio.ByteBuffer;

/// Checks, decodes and encodes the payloads of one schema, without the wire format's prefix. Safe to share between
/// threads. A buffer is read from its position to its limit, and neither is changed.
///
/// Time and memory are bounded by the payload's real size, whatever lengths it claims.
public interface PayloadCodec {
    /// Checks that the bytes are exactly one value of the schema. This runs for every produced record of a validated
    /// topic, so it builds as few objects as the format allows.
    void validate(ByteBuffer payload) throws InvalidPayloadException;

    /// The payload as compact JSON for people and filters to read.
    String toJson(ByteBuffer payload) throws InvalidPayloadException;

    /// Encodes JSON, which includes everything that [#toJson] writes.
    byte[] fromJson(String json) throws InvalidPayloadException;
}
