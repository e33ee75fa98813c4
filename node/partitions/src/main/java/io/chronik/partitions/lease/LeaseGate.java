package io.chronik.partitions.lease;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.partitions.api.RequestInterceptor;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;

/// Lets a response leave only if this node still had the role in which it made it. A request is handled at
/// once, and only its response waits. Thread-safe.
///
/// | Response | Needs |
/// |---|---|
/// | Offsets, and errors that [reset a client][StaleResponses#resets] | A confirmation younger than the request |
/// | Fetch, ShareFetch, Produce with `acks=1` | The lease |
/// | Committed writes | Nothing: the ISR has confirmed them |
///
/// The lease is not enough for the first row, because a closed connection fences a node before its lease ends.
///
/// `onWrite` runs for each Produce request, and must be cheap.
public record LeaseGate(int self, Lease lease, Runnable onWrite) {
    /// `first`, and then this gate.
    public RequestInterceptor behind(RequestInterceptor first) {
        return new RequestInterceptor() {
            @Override
            public void check(ApiKeys api) {
                first.check(api);
            }

            @Override
            public void intercept(ClientRequest request, ApiHandler handler) {
                first.intercept(request, lease.isAlone() ? handler : passed -> handle(passed, handler));
            }
        };
    }

    public void handle(ClientRequest request, ApiHandler handler) {
        switch (request.header().apiKey()) {
            case PRODUCE -> {
                onWrite.run();
                handler.handle(new Held(request, ((ProduceRequest) request.body()).acks() == 1 && !lease.use(), null));
            }
            case FETCH -> handler.handle(new Held(request, !lease.use(), null));
            case LIST_OFFSETS, OFFSET_FOR_LEADER_EPOCH -> handler.handle(new Held(request, true, null));
            case OFFSET_FETCH -> handler.handle(new Held(request, true, Topic.GROUP_METADATA_TOPIC_NAME));
            case JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    OFFSET_COMMIT,
                    TXN_OFFSET_COMMIT -> handler.handle(new Held(request, false, Topic.GROUP_METADATA_TOPIC_NAME));
            case INIT_PRODUCER_ID, ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, END_TXN ->
                handler.handle(new Held(request, false, Topic.TRANSACTION_STATE_TOPIC_NAME));
            case SHARE_FETCH -> acquire(request, handler);
            default -> handler.handle(request);
        }
    }

    /// A delivery cannot be taken back, so here the request waits.
    private void acquire(ClientRequest request, ApiHandler handler) {
        if (lease.use()) {
            handler.handle(request);
            return;
        }
        var _ = lease.confirm()
                .thenAccept(confirmed -> request.connection().eventLoop().execute(request.guarded(() -> {
                    if (confirmed) handler.handle(request);
                    else request.fail(Errors.SHARE_SESSION_NOT_FOUND.exception());
                })));
    }

    private final class Held extends DelegatingRequest {
        private final ClusterImage before = lease.image();
        private final @Nullable CompletableFuture<Boolean> confirmation;
        private final @Nullable String coordinatorTopic;

        Held(ClientRequest request, boolean confirms, @Nullable String coordinatorTopic) {
            super(request);
            this.confirmation = confirms ? lease.confirm() : null;
            this.coordinatorTopic = coordinatorTopic;
        }

        @Override
        public void reply(AbstractResponse response) {
            if (confirmation != null) replyAfter(confirmation, response);
            else if (StaleResponses.resets(response)) replyAfter(lease.confirm(), response);
            else request.reply(response);
        }

        private void replyAfter(CompletableFuture<Boolean> awaited, AbstractResponse response) {
            var _ = awaited.thenAccept(confirmed -> guarded(
                            () -> release(new KeptRoles(self, confirmed, before, lease.image()), response))
                    .run());
        }

        private void release(KeptRoles kept, AbstractResponse response) {
            if (coordinatorTopic == null) request.reply(StaleResponses.corrected(body(), response, kept));
            else if (kept.allLeaderships(coordinatorTopic)) request.reply(response);
            else request.fail(Errors.NOT_COORDINATOR.exception());
        }
    }
}
