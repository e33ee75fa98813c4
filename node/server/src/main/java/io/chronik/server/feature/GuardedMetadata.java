package io.chronik.server.feature;

import io.chronik.host.isolation.FeatureGuard;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.source.ImageListener;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.MetadataService;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/// The metadata as an optional feature gets it. A listener that throws disables the feature, which then hears of no
/// more changes.
record GuardedMetadata(MetadataService metadata, FeatureGuard guard) implements MetadataService {
    @Override
    public void addListener(ImageListener listener) {
        metadata.addListener(delta -> {
            if (!guard.isDisabled()) guard.run(() -> listener.onImage(delta));
        });
    }

    @Override
    public ClusterImage image() {
        return metadata.image();
    }

    @Override
    public int controllerId() {
        return metadata.controllerId();
    }

    @Override
    public Members members() {
        return metadata.members();
    }

    @Override
    public String clusterId() {
        return metadata.clusterId();
    }

    @Override
    public MetadataService local() {
        return new GuardedMetadata(metadata.local(), guard);
    }

    @Override
    public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
            ControllerRequest<Q, A> spec, Q request) {
        return metadata.submit(spec, request);
    }
}
