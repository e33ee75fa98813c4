package io.chronik.server.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.server.quorum.ImageListener;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/// The cluster's metadata as the rest of a node uses it.
public interface MetadataService {
    /// The current image, which contains only committed entries.
    ClusterImage image();

    /// The node id of the active controller, or -1 while there is none.
    int controllerId();

    String clusterId();

    /// `listener` is notified of each change, in order, slightly after [image()][#image] shows it. It must not
    /// block. Its first notification is the whole current image, with an empty one as `before`.
    void addListener(ImageListener listener);

    /// The same service without forwarding: its requests fail with NOT_CONTROLLER unless this node is the controller.
    default MetadataService local() {
        return this;
    }

    /// Submits a request to the controller. The future completes when the decision is committed and this node has
    /// caught up as far as [ControllerRequest#respondWhen] demands, so a client reads its own writes on this node.
    /// If the whole request fails, it completes with a Kafka `ApiException` such as NOT_CONTROLLER or
    /// REQUEST_TIMED_OUT.
    <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(ControllerRequest<Q, A> spec, Q request);
}
