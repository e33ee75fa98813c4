package io.chronik.quorum.controller;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/// Forwards a client's request to the controller unchanged, so that the controller rejects an invalid one as if it
/// had received it directly. The library's own builders throw on some invalid requests, or drop the invalid parts.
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
