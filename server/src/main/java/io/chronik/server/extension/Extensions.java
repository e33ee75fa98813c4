package io.chronik.server.extension;

import io.chronik.admin.extension.Extension;
import io.chronik.base.Lazy;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerConnection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Registers protocol extensions in a feature's install phase. Nothing of an extension is built or loaded before its
/// first request.
public final class Extensions {
    private Extensions() {}

    /// Serves the extension with this tag on the client listeners.
    public static void serve(ClusterContext cluster, int tag, Supplier<SenderService<?, ?>> service) {
        Lazy<ApiHandler> handler = new Lazy<>(() -> new ExtensionHandler<>(
                service.get(), cluster.security(), cluster.node().guard()));
        cluster.apis()
                .addExtension(
                        tag,
                        request -> Thread.startVirtualThread(
                                request.guarded(() -> handler.get().handle(request))));
    }

    /// Responds to another node with the result of `handler`, or with its error.
    public static <Q, A> void respond(ClientRequest request, Extension<Q, A> extension, Function<Q, A> handler) {
        DescribeClusterResponseData response;
        try {
            response = extension.response(handler.apply(ExtensionErrors.requestIn(
                    extension, (DescribeClusterRequestData) request.body().data())));
        } catch (RuntimeException failure) {
            response = ExtensionErrors.responseOf(failure);
        }
        request.reply(new DescribeClusterResponse(response));
    }

    /// Asks another node. Fails with its error. Empty if it is silent, or does not know `extension`.
    public static <Q, A> CompletableFuture<Optional<A>> ask(
            PeerConnection peer, Extension<Q, A> extension, Q request, int timeoutMs) {
        return peer.send(new DescribeClusterRequest.Builder(extension.request(request)), timeoutMs)
                .handleAsync(
                        (response, failure) -> {
                            if (failure != null) return Optional.<A>empty();
                            response.release().run();
                            var data = (DescribeClusterResponseData)
                                    response.body().data();
                            if (data.errorCode() != Errors.NONE.code())
                                throw Errors.forCode(data.errorCode()).exception(data.errorMessage());
                            return extension.responseIn(data);
                        },
                        Thread::startVirtualThread)
                .toCompletableFuture();
    }

    /// Lets other nodes submit the decision with this tag while this node is the controller.
    public static void decide(ClusterContext cluster, int tag, Supplier<ControllerDecision<?, ?>> decision) {
        cluster.apis()
                .addInterBrokerExtension(
                        tag,
                        request -> request.offLoop(
                                request.guarded(() -> decision.get().onForwarded(cluster.metadata(), request))));
    }
}
