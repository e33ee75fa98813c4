package io.chronik.server.controller;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/// A client's request on its way to the controller, which is to refuse what is wrong with it as if it had been asked
/// itself. The library's own builders of some requests fail on what is wrong, or leave it out.
final class ForwardedRequestBuilder extends AbstractRequest.Builder<AbstractRequest> {
    private final ApiMessage data;
    private final AtomicInteger sent = new AtomicInteger();

    ForwardedRequestBuilder(ApiKeys api, ApiMessage data) {
        super(api);
        this.data = data;
    }

    int timesSent() {
        return sent.get();
    }

    @Override
    public AbstractRequest build(short version) {
        sent.incrementAndGet();
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(data, version);
        return AbstractRequest.parseRequest(apiKey(), version, new ByteBufferAccessor(bytes.buffer())).request;
    }
}
