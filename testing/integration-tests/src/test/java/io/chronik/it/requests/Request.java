package io.chronik.it.requests;

import io.chronik.it.wire.WireClient;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.ResponseHeader;

/// One generated request. `seed` reproduces it, with the ids that the cluster has at that time.
///
/// @param frame the header and body, without the length prefix
/// @param answered false for a Produce with acks=0, which gets no response
/// @param repeats whether it may contain duplicate elements
@SuppressWarnings("ArrayRecordComponent") // Compared by nobody.
record Request(
        ApiKeys key, short version, long seed, int correlationId, byte[] frame, boolean answered, boolean repeats) {
    private static final int MAX_TEXT = 800;

    /// Reads an answer, whole.
    ApiMessage parse(ByteBuffer answer) {
        ResponseHeader header = ResponseHeader.parse(answer, key.responseHeaderVersion(version));
        if (header.correlationId() != correlationId) {
            throw new IllegalStateException(
                    "correlation id " + header.correlationId() + " instead of " + correlationId);
        }
        ApiMessage response = key.messageType.newResponse();
        response.read(new ByteBufferAccessor(answer), version);
        if (answer.hasRemaining()) {
            throw new IllegalStateException(answer.remaining() + " bytes behind the response");
        }
        return response;
    }

    /// Reads the frame as a node does, whole.
    ApiMessage body() {
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        WireClient.read(buffer, RequestHeaderData.class, key.requestHeaderVersion(version));
        ApiMessage body = key.messageType.newRequest();
        body.read(new ByteBufferAccessor(buffer), version);
        if (buffer.hasRemaining()) {
            throw new IllegalStateException(buffer.remaining() + " bytes behind the request");
        }
        return body;
    }

    /// The body as Kafka's classes print it, without control characters.
    String text() {
        String text = body().toString().replaceAll("\\p{Cntrl}", "?");
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "… (" + text.length() + " characters)" : text;
    }

    @Override
    public String toString() {
        return key + " v" + version + " seed " + Long.toUnsignedString(seed, 16) + ", " + frame.length + " bytes";
    }
}
