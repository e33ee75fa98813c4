package io.chronik.server.extension;

import io.chronik.base.Lazy;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.feature.ClusterContext;
import java.util.function.Supplier;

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

    /// Serves the [PeerCall] with this tag to other nodes. `handler` may block.
    public static void servePeers(ApiRegistry apis, int tag, ApiHandler handler) {
        apis.addInterBrokerExtension(
                tag, request -> Thread.startVirtualThread(request.guarded(() -> handler.handle(request))));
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
