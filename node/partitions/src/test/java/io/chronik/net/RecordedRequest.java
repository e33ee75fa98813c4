package io.chronik.net;

import static java.util.Objects.requireNonNull;

import io.chronik.api.request.ApiHandler;
import io.chronik.net.response.SliceRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ShareFetchResponse;

/// A request whose answer the test looks at. Records in it are copied, as a socket would, and their slices closed.
public final class RecordedRequest implements ClientRequest {
    private final AbstractRequest body;
    private final ClientConnection connection;
    private final CompletableFuture<AbstractResponse> answer = new CompletableFuture<>();
    private boolean lost;
    private LongSupplier throttleMs = () -> 0;

    public RecordedRequest(AbstractRequest body, ClientConnection connection) {
        this.body = body;
        this.connection = connection;
    }

    /// As a node gets it: it has come as bytes, and says no more than its version can.
    public static AbstractRequest received(ApiKeys api, int version, ApiMessage data) {
        var bytes = new ByteBufferAccessor(
                MessageUtil.toByteBufferAccessor(data, (short) version).buffer());
        return AbstractRequest.parseRequest(api, (short) version, bytes).request;
    }

    /// What a client of `version` gets from `handler`: request and reply both go through bytes.
    public static AbstractResponse ask(ApiHandler handler, ApiKeys api, int version, ApiMessage data) {
        RecordedRequest request = new RecordedRequest(received(api, version, data), new RecordedConnection());
        handler.handle(request);
        return request.sent().join();
    }

    /// The connection closes before the response is written.
    public void lose() {
        lost = true;
    }

    @Override
    public boolean isSent() {
        return !lost;
    }

    public boolean waits() {
        return !answer.isDone();
    }

    /// As the handler gave it.
    public CompletableFuture<AbstractResponse> answer() {
        return answer;
    }

    public <R extends AbstractResponse> R answer(Class<R> type) {
        return type.cast(requireNonNull(answer.getNow(null), "not answered"));
    }

    /// As a client gets it: it has come as bytes.
    public CompletableFuture<AbstractResponse> sent() {
        return answer.thenApply(response -> AbstractResponse.parseResponse(
                body.apiKey(),
                new ByteBufferAccessor(MessageUtil.toByteBufferAccessor(response.data(), body.version())
                        .buffer()),
                body.version()));
    }

    @Override
    public RequestHeader header() {
        return new RequestHeader(body.apiKey(), body.version(), "test", 1);
    }

    @Override
    public AbstractRequest body() {
        return body;
    }

    @Override
    public ClientConnection connection() {
        return connection;
    }

    @Override
    public long receivedNs() {
        return 0;
    }

    @Override
    public int bytes() {
        return 0;
    }

    @Override
    public void reply(AbstractResponse response) {
        if (response instanceof FetchResponse fetch) copyRecords(fetch);
        if (response instanceof ShareFetchResponse fetch) {
            for (var topic : fetch.data().responses())
                for (var partition : topic.partitions()) partition.setRecords(copy(partition.records()));
        }
        if (!answer.complete(response)) throw new IllegalStateException("answered twice");
    }

    private static void copyRecords(FetchResponse fetch) {
        for (FetchResponseData.FetchableTopicResponse topic : fetch.data().responses()) {
            for (FetchResponseData.PartitionData partition : topic.partitions())
                partition.setRecords(copy(partition.records()));
        }
    }

    private static BaseRecords copy(BaseRecords records) {
        if (!(records instanceof SliceRecords(var slice))) return records;
        try (slice) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void replyNothing() {
        answer.completeExceptionally(new AssertionError("a reply was due"));
    }

    @Override
    public void close(String reason) {
        answer.completeExceptionally(new AssertionError("closed: " + reason));
    }

    public void throttle(LongSupplier remainingMs) {
        throttleMs = remainingMs;
    }

    @Override
    public long throttleMs() {
        return throttleMs.getAsLong();
    }
}
