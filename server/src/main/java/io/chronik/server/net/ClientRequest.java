package io.chronik.server.net;

import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// One decoded request and the duty to answer it. Exactly one of [#reply], [#replyNothing] and [#close] is called,
/// once, from any thread; replies leave the connection in request order whatever the order of the calls.
///
/// The request's frame stays in memory until it is answered: record slices of a Produce are valid until then.
public interface ClientRequest {
    RequestHeader header();

    AbstractRequest body();

    ClientConnection connection();

    /// Monotonic time at which the whole frame had arrived.
    long receivedNs();

    /// The length of its frame.
    int bytes();

    void reply(AbstractResponse response);

    /// For Produce with acks=0.
    void replyNothing();

    /// Hangs up instead of answering; `reason` is for the log.
    void close(String reason);

    /// Answers with the request's own form of an error, unless it is answered already. An `ApiException` is what the
    /// client is told; anything else is a mistake of ours, which the log has and the client knows as
    /// UNKNOWN_SERVER_ERROR.
    default void fail(Throwable failure) {
        reply(body().getErrorResponse(failure));
    }

    /// Runs `work`, a part of this request that may take long, on a thread that carries no connections. When the
    /// handler calls this, the connection's next request is not handled before `work` has returned, so requests
    /// still take effect in order. `work` must not throw. Without an event loop it runs at once.
    default void offLoop(Runnable work) {
        work.run();
    }

    /// A part of the work that runs outside the handler's call: on a worker, on a lane, behind a future. What it
    /// throws [fails][#fail] this request, never the thread or the lane that it runs on. Not for work that changes
    /// the state of a lane's owner: half of such a change must end the node.
    default Runnable guarded(Runnable part) {
        return () -> {
            try {
                part.run();
            } catch (RuntimeException | StackOverflowError failure) {
                fail(failure);
            }
        };
    }
}
