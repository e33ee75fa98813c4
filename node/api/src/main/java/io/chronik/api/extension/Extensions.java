package io.chronik.api.extension;

import io.chronik.api.ServiceCluster;
import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.ServiceRequests;
import io.chronik.base.Lazy;
import java.util.function.Supplier;

/// Registers protocol extensions in a feature's install phase. Nothing of an extension is built or loaded before its
/// first request.
public final class Extensions {
    private Extensions() {}

    /// Serves the extension with this tag on the client listeners.
    public static void serve(ServiceCluster cluster, int tag, Supplier<SenderService<?, ?>> service) {
        Lazy<ApiHandler> handler = new Lazy<>(() -> new ExtensionHandler<>(
                service.get(), cluster.security(), cluster.node().guard()));
        cluster.apis()
                .addExtension(
                        tag,
                        request -> Thread.startVirtualThread(
                                request.guarded(() -> handler.get().handle(request))));
    }

    /// Serves the [PeerCall] with this tag to other nodes. `handler` may block.
    public static void servePeers(ServiceRequests apis, int tag, ApiHandler handler) {
        apis.addInterBrokerExtension(
                tag, request -> Thread.startVirtualThread(request.guarded(() -> handler.handle(request))));
    }
}
