package io.chronik.server.net.listener;

import io.chronik.server.logging.RateLimitedLogger;
import io.chronik.server.net.NetworkMeter;
import io.chronik.server.net.response.ErrorMessages;
import io.chronik.server.net.response.ErrorResponses;
import io.chronik.server.net.response.RequestOutcome;
import io.chronik.server.net.response.ResponseEncoder;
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

/// The replies of one connection: they leave in the order of its requests, whatever the order of the answers.
/// On the connection's event loop.
final class ResponseQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseQueue.class);
    private static final RateLimitedLogger FAILED = new RateLimitedLogger(LOG, Level.ERROR);

    private final Channel channel;
    private final NetworkMeter metrics;
    private final ChannelFutureListener onSent;
    private final Runnable hangUp;

    /// Requests whose reply has not been written, in order of arrival.
    private final ArrayDeque<InFlightRequest> unanswered = new ArrayDeque<>();
    /// Replies written but not yet taken by the socket.
    private int unsent;
    private boolean unflushed;
    private boolean sendfile = true;

    /// `onSent` hears of each reply that the socket has taken, or never will; `hangUp` ends the connection, when that
    /// is the answer.
    ResponseQueue(Channel channel, NetworkMeter metrics, ChannelFutureListener onSent, Runnable hangUp) {
        this.channel = channel;
        this.metrics = metrics;
        this.hangUp = hangUp;
        this.onSent = sent -> {
            unsent--;
            onSent.operationComplete(sent);
        };
    }

    /// Its reply will leave after those of all requests before it.
    void add(InFlightRequest request) {
        unanswered.add(request);
    }

    /// Requests without a reply, and replies on their way to the socket.
    int size() {
        return unanswered.size() + unsent;
    }

    /// From now on what is sent must pass through this process.
    void sendCopies() {
        sendfile = false;
    }

    /// No request waits for its reply.
    boolean allAnswered() {
        return unanswered.isEmpty();
    }

    boolean hasUnanswered(Predicate<ApiKeys> which) {
        return unanswered.stream()
                .anyMatch(request -> which.test(request.header().apiKey()));
    }

    /// The request has its answer. True: its turn has come, so [#writeReady] has something to write.
    boolean onAnswered(InFlightRequest request) {
        request.markReady();
        return unanswered.peek() == request;
    }

    /// Writes what has its answer and nothing unanswered before it; [#flush] sends it.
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

    /// The connection has ended: what was answered is given back, and nothing more is written.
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

    /// An answer that can't be written is a mistake of ours, of which the client is told as of any other.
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

    private ResponseEncoder.Parts encode(InFlightRequest request, AbstractResponse response) {
        return ResponseEncoder.encode(request.header(), response, request.responseVersion(), channel.alloc(), sendfile);
    }

    private long send(ResponseEncoder.Parts parts) {
        int last = parts.list().size() - 1;
        for (int i = 0; i < last; i++) {
            var _ = channel.write(parts.list().get(i), channel.voidPromise());
        }
        send(parts.list().get(last));
        return parts.sizeBytes();
    }

    private void send(Object lastPart) {
        unsent++;
        unflushed = true;
        channel.write(lastPart).addListener(onSent);
    }

    /// What was answered before is still sent.
    private void hangUp() {
        flush();
        hangUp.run();
    }
}
