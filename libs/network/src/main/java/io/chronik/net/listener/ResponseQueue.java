package io.chronik.net.listener;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.NetworkMeter;
import io.chronik.net.response.ErrorMessages;
import io.chronik.net.response.ErrorResponses;
import io.chronik.net.response.RequestOutcome;
import io.chronik.net.response.ResponseEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.ArrayDeque;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Sends the responses of one connection in request order, whatever the order in which the requests complete. Runs
/// on the connection's event loop.
final class ResponseQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseQueue.class);
    private static final RateLimitedLogger FAILED = new RateLimitedLogger(LOG, Level.ERROR);

    private final Channel channel;
    private final NetworkMeter metrics;
    private final ChannelFutureListener onSent;
    private final Runnable hangUp;

    /// Requests whose response has not been written, in order of arrival.
    private final ArrayDeque<InFlightRequest> unanswered = new ArrayDeque<>();
    /// Responses that were written to the channel, but not yet to the socket.
    private int unsent;
    private boolean unflushed;
    private boolean zeroCopy = true;

    /// `onSent` is called when a response has been written to the socket, or has failed. `hangUp` closes the
    /// connection.
    ResponseQueue(Channel channel, NetworkMeter metrics, ChannelFutureListener onSent, Runnable hangUp) {
        this.channel = channel;
        this.metrics = metrics;
        this.hangUp = hangUp;
        this.onSent = sent -> {
            unsent--;
            onSent.operationComplete(sent);
        };
    }

    /// The request's response will be sent after those of all earlier requests.
    void add(InFlightRequest request) {
        unanswered.add(request);
    }

    /// The number of requests without a response, plus the responses not yet written to the socket.
    int size() {
        return unanswered.size() + unsent;
    }

    /// Disables sendfile and lent memory, because the bytes must pass through TLS.
    void sendCopies() {
        zeroCopy = false;
    }

    /// Whether no request is waiting for its response.
    boolean allAnswered() {
        return unanswered.isEmpty();
    }

    boolean hasUnanswered(Predicate<ApiKeys> which) {
        return unanswered.stream()
                .anyMatch(request -> which.test(request.header().apiKey()));
    }

    /// Marks the request as complete. Returns true if it is next in order, so that [#writeReady] has work to do.
    boolean onAnswered(InFlightRequest request) {
        request.markReady();
        return unanswered.peek() == request;
    }

    /// Writes the responses that are next in order. [#flush] sends them.
    void writeReady() {
        for (InFlightRequest head; (head = unanswered.peek()) != null && head.ready(); ) {
            unanswered.remove();
            write(head);
        }
    }

    void flush() {
        if (!unflushed) return;
        unflushed = false;
        channel.flush();
    }

    /// Releases the completed responses after the connection has closed. Nothing more is written.
    void discard() {
        for (InFlightRequest request : unanswered) if (request.ready()) request.discard();
        unanswered.clear();
    }

    private void write(InFlightRequest request) {
        long bytes = 0;
        switch (request.takeReply()) {
            case RequestOutcome.Body(AbstractResponse response) -> bytes = writeBody(request, response);
            case RequestOutcome.Encoded(ByteBuf frame) -> {
                bytes = frame.readableBytes();
                send(frame);
            }
            case RequestOutcome.Nothing() -> {}
            case RequestOutcome.Close(String reason) -> {
                LOG.atDebug().addKeyValue("reason", reason).log("connection closed without a response");
                hangUp();
            }
        }
        metrics.onResponse(
                request.header().apiKey(),
                request.bytes(),
                bytes,
                request.localNs(),
                request.remoteNs(),
                System.nanoTime() - request.answeredNs());
    }

    /// A response that cannot be encoded is a bug, and the client gets UNKNOWN_SERVER_ERROR.
    private long writeBody(InFlightRequest request, AbstractResponse response) {
        try {
            return send(encode(request, response));
        } catch (RuntimeException e) {
            if (ErrorMessages.cut(response.data())) return writeBody(request, response);
            FAILED.line()
                    .addKeyValue("api", request.header().apiKey())
                    .addKeyValue("version", request.header().apiVersion())
                    .setCause(e)
                    .log("response could not be encoded");
        }
        try {
            if (ErrorResponses.of(request.body(), new UnknownServerException())
                    instanceof RequestOutcome.Body(var error)) return send(encode(request, error));
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("error response could not be encoded");
        }
        hangUp();
        return 0;
    }

    private ResponseEncoder.Encoded encode(InFlightRequest request, AbstractResponse response) {
        return ResponseEncoder.forChannel(request.header(), response, request.responseVersion(), channel, zeroCopy);
    }

    private long send(ResponseEncoder.Encoded encoded) {
        send(encoded.message());
        return encoded.sizeBytes();
    }

    private void send(Object message) {
        unsent++;
        unflushed = true;
        channel.write(message).addListener(onSent);
    }

    /// Earlier responses are still sent.
    private void hangUp() {
        flush();
        hangUp.run();
    }
}
