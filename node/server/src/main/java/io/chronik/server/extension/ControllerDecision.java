package io.chronik.server.extension;

import io.chronik.api.extension.ExtensionErrors;
import io.chronik.metadata.controller.Decision;
import io.chronik.net.ClientRequest;
import io.chronik.protocol.extension.Extension;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.ControllerRequest.Context;
import io.chronik.quorum.controller.ControllerRequest.RespondWhen;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.feature.ClusterContext;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// A controller decision that Kafka has no API for. Any node can submit it, once all have registered it with
/// [#serve]. Stateless.
///
/// A request whose response is lost in a failover is sent again, so `decider` must recognize its own earlier work.
/// It rejects a request by throwing an `ApiException`, whose message reaches the submitter.
public record ControllerDecision<Q, A>(Extension<Q, A> extension, ControllerRequest.Decider<Q, A> decider) {
    private static final int TIMEOUT_MS = 20_000;

    /// Lets other nodes submit the decision with this tag while this node is the controller. It is built on first use.
    public static void serve(ClusterContext cluster, int tag, Supplier<ControllerDecision<?, ?>> decision) {
        cluster.apis()
                .addInterBrokerExtension(
                        tag,
                        request -> request.offLoop(
                                request.guarded(() -> decision.get().onForwarded(cluster.metadata(), request))));
    }

    /// Completes when the decision is committed, and this node's image and replicas have it.
    public CompletableFuture<A> submit(MetadataService metadata, Q request) {
        return metadata.submit(spec(), extension.request(request)).thenApply(this::responseIn);
    }

    /// Blocks until [#submit] completes.
    ///
    /// @throws ApiException if the decision rejects the request, or the controller does not respond in time
    public A await(MetadataService metadata, Q request) {
        try {
            return submit(metadata, request).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException rejected ? rejected : e;
        }
    }

    /// Decides on this node, and fails with NOT_CONTROLLER unless it is the controller. For background work, which
    /// thereby loses its effect as soon as another node takes over.
    public static <R> CompletableFuture<R> here(MetadataService metadata, Function<Context, Decision<R>> decider) {
        AtomicReference<R> reply = new AtomicReference<>();
        var spec = spec((_, context) -> {
            Decision<R> decision = decider.apply(context);
            reply.set(decision.reply());
            return new Decision<>(decision.commands(), new DescribeClusterResponseData());
        });
        return metadata.local()
                .submit(spec, new DescribeClusterRequestData())
                .thenApply(_ -> Objects.requireNonNull(reply.get()));
    }

    /// Handles a request that another node has forwarded.
    public void onForwarded(MetadataService metadata, ClientRequest request) {
        var _ = metadata.local()
                .submit(spec(), (DescribeClusterRequestData) request.body().data())
                .exceptionally(ExtensionErrors::responseOf)
                .thenAccept(response -> request.reply(new DescribeClusterResponse(response)));
    }

    private ControllerRequest<DescribeClusterRequestData, DescribeClusterResponseData> spec() {
        return spec((carrier, context) -> {
            Decision<A> decision = decider.decide(ExtensionErrors.requestIn(extension, carrier), context);
            return new Decision<>(decision.commands(), extension.response(decision.reply()));
        });
    }

    private static ControllerRequest<DescribeClusterRequestData, DescribeClusterResponseData> spec(
            ControllerRequest.Decider<DescribeClusterRequestData, DescribeClusterResponseData> decider) {
        return new ControllerRequest<>(
                ApiKeys.DESCRIBE_CLUSTER,
                new ControllerRequest.Work.Decide<>(decider),
                (response, _) -> new DescribeClusterResponse(response),
                RespondWhen.REPLICAS_UPDATED,
                _ -> TIMEOUT_MS);
    }

    private A responseIn(DescribeClusterResponseData carrier) {
        return extension
                .replyIn(carrier)
                .checked()
                .orElseThrow(() -> new UnsupportedVersionException("The controller runs an older release, without "
                        + extension.feature() + ". Upgrade all nodes, then run chronik cluster upgrade finalize."));
    }
}
