package io.chronik.quorum.controller;

import io.chronik.metadata.controller.Members;
import io.chronik.metadata.source.ClusterMetadata;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/// The cluster's metadata, and requests to the controller that change it.
public interface MetadataService extends ClusterMetadata {
    /// The same service without forwarding: its requests fail with NOT_CONTROLLER unless this node is the controller.
    default MetadataService local() {
        return this;
    }

    /// The members in the current image.
    default Members members() {
        return Members.of(image());
    }

    /// Submits a request to the controller. The future completes when the decision is committed and this node has
    /// caught up as far as [ControllerRequest#respondWhen] demands, so a client reads its own writes on this node.
    /// If the whole request fails, it completes with a Kafka `ApiException` such as NOT_CONTROLLER or
    /// REQUEST_TIMED_OUT.
    <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(ControllerRequest<Q, A> spec, Q request);
}
