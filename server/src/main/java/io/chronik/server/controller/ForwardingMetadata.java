package io.chronik.server.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.server.quorum.AppliedImage;
import io.chronik.server.quorum.ImageListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// The metadata as every node offers it: decided here when this node is the controller, otherwise by the controller,
/// which is sent the request as it came. In both cases the answer waits here, and nowhere else, until this node is as
/// far as the request's row says.
///
/// A request whose answer was lost is sent again. The controller knows it by its [IdempotencyKey], so topics that it
/// made
/// the first time are its own; [RetriedResponses] has the rest.
public final class ForwardingMetadata implements MetadataService {
    private static final long MIN_TIMEOUT_MS = 5_000;
    private static final long MAX_TIMEOUT_MS = 60_000;

    private final int self;
    private final MetadataService local;
    private final ControllerChannel controller;
    private final AppliedImage image;
    private final Supplier<CompletableFuture<Void>> done;

    /// `local` decides when this node leads. `done` completes when this node's replicas are as the image's listeners
    /// were told.
    public ForwardingMetadata(
            int self,
            MetadataService local,
            ControllerChannel controller,
            AppliedImage image,
            Supplier<CompletableFuture<Void>> done) {
        this.self = self;
        this.local = local;
        this.controller = controller;
        this.image = image;
        this.done = done;
    }

    @Override
    public ClusterImage image() {
        return image.current();
    }

    @Override
    public int controllerId() {
        return local.controllerId();
    }

    @Override
    public String clusterId() {
        return local.clusterId();
    }

    @Override
    public void addListener(ImageListener listener) {
        image.addListener(listener);
    }

    @Override
    public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
            ControllerRequest<Q, A> what, Q request) {
        IdempotencyKey.renew(request);
        ClusterImage before = image.current();
        CompletableFuture<A> answer = local.controllerId() == self
                ? local.submit(what, request)
                        .exceptionallyCompose(failure -> notLeading(failure)
                                ? sendOn(what, request, before, true)
                                : CompletableFuture.failedFuture(failure))
                : sendOn(what, request, before, false);
        return switch (what.respondWhen()) {
            case COMMITTED -> answer;
            case PUBLISHED -> answer.thenCompose(decided -> image.published().thenApply(_ -> decided));
            case REPLICAS_UPDATED ->
                answer.thenCompose(decided ->
                        image.published().thenCompose(_ -> done.get()).thenApply(_ -> decided));
        };
    }

    /// Completes when this node's image has all that the controller had committed when it answered. `repeated`: it may
    /// have been carried out before.
    @SuppressWarnings("unchecked") // The API decides the type of its answer's data.
    private <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> sendOn(
            ControllerRequest<Q, A> what, Q request, ClusterImage before, boolean repeated) {
        ForwardedRequestBuilder errand = new ForwardedRequestBuilder(what.api(), request);
        long timeoutMs = Math.clamp(what.timeoutMs().applyAsInt(request), MIN_TIMEOUT_MS, MAX_TIMEOUT_MS);
        CompletableFuture<A> answer = controller
                .send(errand, timeoutMs, AbstractResponse.class)
                .thenApply(response -> (A) compacted(response.data()));
        if (what.respondWhen() == ControllerRequest.RespondWhen.COMMITTED) return answer;
        return answer.thenCompose(decided -> controller.barrier(timeoutMs).thenApply(_ -> {
            if (repeated || errand.timesSent() > 1) RetriedResponses.settle(request, decided, before, image.current());
            return decided;
        }));
    }

    /// Lets topics with equal configs share one list, as they did on the controller. Parsed separately, those of a
    /// large CreateTopics take tens of megabytes, and as much again when they are encoded.
    private static ApiMessage compacted(ApiMessage response) {
        if (response instanceof CreateTopicsResponseData created) {
            Map<List<CreatableTopicConfigs>, List<CreatableTopicConfigs>> shared = new HashMap<>();
            for (CreatableTopicResult topic : created.topics()) {
                if (topic.configs() != null)
                    topic.setConfigs(shared.computeIfAbsent(topic.configs(), configs -> configs));
            }
        }
        return response;
    }

    private static boolean notLeading(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof NotControllerException;
    }
}
