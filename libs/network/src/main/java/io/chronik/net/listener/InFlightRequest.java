package io.chronik.net.listener;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.net.frame.FrameReader.Frame;
import io.chronik.net.response.ErrorResponses;
import io.chronik.net.response.RequestOutcome;
import io.chronik.net.response.ResponseEncoder;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A request from its arrival until its response is written. The methods that handlers call are thread-safe;
/// everything else runs on the connection's event loop.
final class InFlightRequest implements ClientRequest {
    private static final RateLimitedLogger FAILED =
            new RateLimitedLogger(LoggerFactory.getLogger(KafkaConnection.class), Level.ERROR);
    /// Requests whose fields are not all copied out of the frame when it is parsed. The frames of all others are
    /// released at once, so that a waiting Fetch or JoinGroup holds no memory.
    private static final Set<ApiKeys> POINTING_INTO_FRAME =
            Set.of(ApiKeys.PRODUCE, ApiKeys.ENVELOPE, ApiKeys.PUSH_TELEMETRY);

    private static final int LARGE_BYTES = 16 * 1024;

    private final KafkaConnection connection;
    private final RequestHeader header;
    private final AbstractRequest body;
    private final int requestBytes;
    private final long receivedNs;
    private final AtomicBoolean answered = new AtomicBoolean();

    /// The frame, while it is retained until the request completes.
    private @Nullable Frame frame;
    /// Written before the request is handed to the event loop, read there.
    private @Nullable RequestOutcome reply;
    private boolean ready;
    private volatile boolean sent;
    private boolean handled;
    private long handledNs;
    private long answeredNs;
    /// The next entry in [CompletedRequests].
    @Nullable
    InFlightRequest below;

    InFlightRequest(
            KafkaConnection connection, RequestHeader header, AbstractRequest body, Frame frame, long receivedNs) {
        this.connection = connection;
        this.header = header;
        this.body = body;
        this.requestBytes = frame.bytes().readableBytes();
        this.receivedNs = receivedNs;
        // Requests may queue at the controller. Large ones keep their share of the request memory, which bounds them.
        boolean mayQueue = header.apiKey().forwardable && requestBytes > LARGE_BYTES;
        if (mayQueue || POINTING_INTO_FRAME.contains(header.apiKey())) this.frame = frame;
        else frame.release();
    }

    @Override
    public RequestHeader header() {
        return header;
    }

    @Override
    public AbstractRequest body() {
        return body;
    }

    @Override
    public ClientConnection connection() {
        return connection.client();
    }

    @Override
    public long receivedNs() {
        return receivedNs;
    }

    @Override
    public void reply(AbstractResponse response) {
        answer(RequestThreads.isCurrentThread() ? encoded(response) : new RequestOutcome.Body(response));
    }

    /// Encodes the response on this thread to spare the event loop. A response that cannot be encoded is left to
    /// [ResponseQueue], which handles that case.
    private RequestOutcome encoded(AbstractResponse response) {
        if (header.apiKey() == ApiKeys.FETCH || header.apiKey() == ApiKeys.SHARE_FETCH)
            return new RequestOutcome.Body(response); // It may refer to segment files.
        try {
            return new RequestOutcome.Encoded(
                    ResponseEncoder.toBuffer(header, response, responseVersion(), connection.allocator()));
        } catch (RuntimeException e) {
            return new RequestOutcome.Body(response);
        }
    }

    @Override
    public void offLoop(Runnable work) {
        connection.offLoop(work);
    }

    @Override
    public void replyNothing() {
        answer(new RequestOutcome.Nothing());
    }

    @Override
    public void close(String reason) {
        answer(new RequestOutcome.Close(reason));
    }

    @Override
    public void fail(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        if (!(cause instanceof ApiException))
            FAILED.line()
                    .addKeyValue("api", header.apiKey())
                    .addKeyValue("version", header.apiVersion())
                    .setCause(cause)
                    .log("request handler failed");
        if (!isAnswered()) answer(ErrorResponses.of(body, cause));
    }

    void answer(RequestOutcome answer) {
        if (!answered.compareAndSet(false, true)) {
            answer.discard();
            throw new IllegalStateException(header.apiKey() + " request answered twice");
        }
        reply = answer;
        answeredNs = System.nanoTime();
        connection.onAnswered(this);
    }

    KafkaConnection owner() {
        return connection;
    }

    /// Releases the frame and the response after the connection has closed.
    void discard() {
        releaseFrame();
        if (reply != null) reply.discard();
        reply = null;
    }

    boolean isAnswered() {
        return answered.get();
    }

    /// The version that the response is written in: that of the body, which differs from the header's only for an
    /// ApiVersions of an unknown version.
    short responseVersion() {
        return body.version();
    }

    @Override
    public int bytes() {
        return requestBytes;
    }

    /// The handler's call has returned.
    void onHandled(long nowNs) {
        handled = true;
        handledNs = nowNs;
    }

    /// The time spent in the handler's call, or until the response if that came first.
    long localNs() {
        return (handled ? Math.min(handledNs, answeredNs) : answeredNs) - receivedNs;
    }

    long remoteNs() {
        return handled ? Math.max(0, answeredNs - handledNs) : 0;
    }

    long answeredNs() {
        return answeredNs;
    }

    /// Returns the frame's memory to the budget. Called once on the event loop, after the request has completed.
    void releaseFrame() {
        if (frame != null) frame.release();
        frame = null;
    }

    /// The response has reached the event loop, and can be sent once all earlier responses have been.
    void markReady() {
        ready = true;
    }

    boolean ready() {
        return ready;
    }

    RequestOutcome takeReply() {
        RequestOutcome taken = reply;
        if (taken == null) throw new IllegalStateException("not answered");
        reply = null;
        sent = true;
        return taken;
    }

    @Override
    public boolean isSent() {
        return sent;
    }
}
