package io.chronik.net;

import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// The base class for wrappers that an interceptor puts around a request. Every method delegates to the wrapped
/// request unless it is overridden.
public abstract class DelegatingRequest implements ClientRequest {
    /// The wrapped request.
    protected final ClientRequest request;

    public DelegatingRequest(ClientRequest request) {
        this.request = request;
    }

    @Override
    public RequestHeader header() {
        return request.header();
    }

    @Override
    public AbstractRequest body() {
        return request.body();
    }

    @Override
    public ClientConnection connection() {
        return request.connection();
    }

    @Override
    public long receivedNs() {
        return request.receivedNs();
    }

    @Override
    public int bytes() {
        return request.bytes();
    }

    @Override
    public void reply(AbstractResponse response) {
        request.reply(response);
    }

    @Override
    public boolean isSent() {
        return request.isSent();
    }

    @Override
    public long throttleMs() {
        return request.throttleMs();
    }

    @Override
    public void replyNothing() {
        request.replyNothing();
    }

    @Override
    public void close(String reason) {
        request.close(reason);
    }

    @Override
    public void fail(Throwable failure) {
        request.fail(failure);
    }

    @Override
    public void offLoop(Runnable work) {
        request.offLoop(work);
    }
}
