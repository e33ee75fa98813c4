package io.chronik.server.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.server.quorum.ImageListener;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/// The cluster's metadata as the rest of a node uses it.
public interface MetadataService {
    /// The current image; changes only by committed entries.
    ClusterImage image();

    /// The node id of the active controller, or -1 while there is none.
    int controllerId();

    String clusterId();

    /// `listener` is told after each change, in order, a little after [image()][#image] shows it; it must not
    /// block. It is first told the present image as a whole, with an empty one as `before`.
    void addListener(ImageListener listener);

    /// Asks the controller. The future completes when what it decided is committed, and as far as the request's row
    /// says, true here: whoever got the answer reads his own write. It completes exceptionally with a Kafka
    /// `ApiException` (NOT_CONTROLLER, REQUEST_TIMED_OUT...) when the whole request failed.
    <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(ControllerRequest<Q, A> what, Q request);
}
