package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.response.ErrorResponses;
import io.chronik.quorum.AppliedImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// The [MetadataService] of every node. It handles a request locally if this node is the controller, and otherwise
/// forwards it unchanged. In both cases the response then waits here, and nowhere else, until this node has caught
/// up as far as the request's [ControllerRequest#respondWhen] demands.
///
/// A request whose response was lost is retried. The controller recognizes the topics that the first attempt
/// created by the request's [IdempotencyKey], and [RetriedResponses] corrects the other responses.
public final class ForwardingMetadata implements MetadataService {
    private static final long MIN_TIMEOUT_MS = 5_000;
    private static final long MAX_TIMEOUT_MS = 60_000;

    private final int self;
    private final MetadataService local;
    private final ControllerChannel controller;
    private final AppliedImage image;
    private final Supplier<CompletableFuture<Void>> done;

    /// `local` is used while this node is the controller. `done` completes when this node's replicas match the
    /// published image.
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
    public Members members() {
        return local.members();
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
    public MetadataService local() {
        return local;
    }

    @Override
    public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
            ControllerRequest<Q, A> spec, Q request) {
        IdempotencyKey.renew(request);
        ClusterImage before = image.current();
        CompletableFuture<A> answer = local.controllerId() == self
                ? local.submit(spec, request)
                        .exceptionallyCompose(failure -> notLeading(failure)
                                ? forward(spec, request, before, true)
                                : CompletableFuture.failedFuture(failure))
                : forward(spec, request, before, false);
        return switch (spec.respondWhen()) {
            case COMMITTED -> answer;
            case PUBLISHED -> answer.thenCompose(decided -> image.published().thenApply(_ -> decided));
            case REPLICAS_UPDATED ->
                answer.thenCompose(decided ->
                        image.published().thenCompose(_ -> done.get()).thenApply(_ -> decided));
        };
    }

    /// Completes when this node has applied everything that the controller had committed when it responded.
    /// `repeated` means that the request may have been executed before.
    @SuppressWarnings("unchecked") // The API decides the type of the response.
    private <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> forward(
            ControllerRequest<Q, A> spec, Q request, ClusterImage before, boolean repeated) {
        ForwardedRequestBuilder builder = new ForwardedRequestBuilder(spec.api(), request);
        long timeoutMs = Math.clamp(spec.timeoutMs().applyAsInt(request), MIN_TIMEOUT_MS, MAX_TIMEOUT_MS);
        CompletableFuture<A> answer = controller
                .send(builder, timeoutMs, AbstractResponse.class)
                .thenApply(response -> (A) compacted(response.data()));
        if (spec.respondWhen() == ControllerRequest.RespondWhen.COMMITTED) return answer;
        return answer.thenCompose(decided -> controller.barrier(timeoutMs).thenApply(_ -> {
            if (repeated || builder.timesSent() > 1)
                RetriedResponses.correct(request, decided, before, image.current());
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
        return ErrorResponses.causeOf(failure) instanceof NotControllerException;
    }
}
