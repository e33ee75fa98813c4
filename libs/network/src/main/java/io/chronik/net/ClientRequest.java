package io.chronik.net;

import java.util.ServiceConfigurationError;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// A parsed request that must be completed. Call exactly one of [#reply], [#replyNothing] and [#close], once, from
/// any thread. Responses are sent in request order, whatever the order of the calls.
///
/// The request's frame stays in memory until then, so the record slices of a Produce are valid until it completes.
public interface ClientRequest {
    RequestHeader header();

    AbstractRequest body();

    ClientConnection connection();

    /// Monotonic time at which the whole frame had arrived.
    long receivedNs();

    /// The length of its frame.
    int bytes();

    void reply(AbstractResponse response);

    /// Whether the response has been handed to the socket. That is final once the connection has closed. Any thread.
    default boolean isSent() {
        return true;
    }

    /// How long a share fetch must wait before it acquires records, because its client has exceeded a quota. Any
    /// thread.
    default long throttleMs() {
        return 0;
    }

    /// Completes the request without a response, for Produce with acks=0.
    void replyNothing();

    /// Closes the connection instead of responding; `reason` is for the log.
    void close(String reason);

    /// Responds with the request's error response, unless the request is complete already. An `ApiException` is
    /// passed to the client. Any other failure is a bug: it is logged, and the client gets UNKNOWN_SERVER_ERROR.
    default void fail(Throwable failure) {
        reply(body().getErrorResponse(failure));
    }

    /// Runs `work`, a slow part of this request, on a request thread. When the handler calls this, the connection's
    /// next request waits until `work` has returned, so requests still take effect in order. `work` must not throw.
    /// Without an event loop it runs immediately.
    default void offLoop(Runnable work) {
        work.run();
    }

    /// Wraps work that runs outside the handler's call (on a worker, on a lane, or after a future), so that an
    /// exception [fails][#fail] this request and not the thread or lane. Do not use it for work that changes state
    /// owned by a lane: a half-finished change of that state must stop the node.
    default Runnable guarded(Runnable part) {
        return () -> {
            try {
                part.run();
            } catch (RuntimeException | StackOverflowError | LinkageError | ServiceConfigurationError failure) {
                fail(failure);
            } catch (Error failure) {
                fail(failure); // The thread may die, but its client must not wait for it.
                throw failure;
            }
        };
    }
}
