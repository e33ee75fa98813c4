package io.chronik.net.listener;

import io.chronik.net.RequestHandler;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.LoggingEventBuilder;

/// Parses a frame into a request with the classes of kafka-clients. Any failure becomes a [BadRequest].
final class RequestParser {
    /// The position of `terminating` in a PushTelemetry body: after the client instance id and the subscription id.
    private static final int TERMINATING_POSITION = 20;

    private RequestParser() {}

    /// Closes the connection. The message is for the log, and contains nothing that the peer chose.
    static final class BadRequest extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient @Nullable RequestHeader header;

        BadRequest(String message) {
            this(message, null);
        }

        BadRequest(String message, @Nullable RequestHeader header) {
            super(message, null, false, false);
            this.header = header;
        }

        /// Adds the header's fields to a log line, if the header could be parsed, so that an operator can find the
        /// client.
        LoggingEventBuilder on(LoggingEventBuilder line) {
            LoggingEventBuilder reasoned = line.addKeyValue("reason", getMessage());
            if (header == null) return reasoned;
            return reasoned.addKeyValue("api", header.apiKey())
                    .addKeyValue("version", header.apiVersion())
                    .addKeyValue("clientId", header.clientId());
        }
    }

    static RequestHeader header(ByteBuffer frame) throws BadRequest {
        try {
            return RequestHeader.parse(frame);
        } catch (RuntimeException e) {
            throw new BadRequest("malformed request header");
        }
    }

    /// An ApiVersions request of an unknown version is not parsed. It gets an error response in v0 (KIP-511).
    static AbstractRequest body(RequestHeader header, ByteBuffer rest, RequestHandler handler) throws BadRequest {
        ApiKeys api = header.apiKey();
        short version = header.apiVersion();
        if (api == ApiKeys.API_VERSIONS && !header.isApiVersionSupported())
            return new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, version);
        if (!handler.serves(api, version)) throw new BadRequest(handler.rejectionReason(), header);
        return servedBody(header, rest);
    }

    /// The body of a request whose API and version are known to be served. Thread-safe.
    static AbstractRequest servedBody(RequestHeader header, ByteBuffer rest) throws BadRequest {
        try {
            return AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(rest))
                    .request;
        } catch (RuntimeException | StackOverflowError e) {
            throw new BadRequest("malformed request body", header);
        }
    }

    /// Whether `start`, the first bytes of a frame with its size, is the PushTelemetry of a client that shuts down.
    static boolean isLastPush(ByteBuffer start) {
        if (start.remaining() < Integer.BYTES + Short.BYTES) return false;
        if (start.getShort(Integer.BYTES) != ApiKeys.PUSH_TELEMETRY.id) return false;
        try {
            header(start.position(Integer.BYTES));
        } catch (BadRequest incomplete) {
            return false;
        }
        return start.remaining() > TERMINATING_POSITION && start.get(start.position() + TERMINATING_POSITION) != 0;
    }
}
