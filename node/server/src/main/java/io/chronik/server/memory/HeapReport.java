package io.chronik.server.memory;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.source.ImageListener;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;

/// Keeps this node's heap size in the metadata ([MemoryLimits#NODE_HEAP]), so that every node knows the smallest one. A
/// node that is alone writes nothing. A controller of an earlier release rejects the report, so it is repeated until
/// the metadata has it. Belongs to its lane.
public final class HeapReport implements ImageListener {
    private static final long RETRY_MS = 5_000;

    private final MemoryLimits own;
    private final MetadataService metadata;
    private final Lane lane;
    private boolean reporting;

    /// `lane` must not be shared.
    public HeapReport(MemoryLimits own, MetadataService metadata, Lane lane) {
        this.own = own;
        this.metadata = metadata;
        this.lane = lane;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (isMissingIn(delta.after())) lane.execute(this::report);
    }

    private boolean isMissingIn(ClusterImage image) {
        return image.nodes().size() > 1
                && image.node(own.nodeId()).isPresent()
                && MemoryLimits.reportedHeap(image, own.nodeId()).orElse(-1) != own.heapBytes();
    }

    private void report() {
        if (reporting || !isMissingIn(metadata.image())) return;
        reporting = true;
        var _ = metadata.submit(ControllerRequests.INCREMENTAL_ALTER_CONFIGS, request())
                .whenComplete((_, _) -> lane.after(RETRY_MS, () -> {
                    reporting = false;
                    report();
                }));
    }

    private IncrementalAlterConfigsRequestData request() {
        AlterConfigsResource node = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(String.valueOf(own.nodeId()));
        node.configs()
                .add(new AlterableConfig()
                        .setName(MemoryLimits.NODE_HEAP)
                        .setConfigOperation(OpType.SET.id())
                        .setValue(String.valueOf(own.heapBytes())));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(node);
        return request;
    }
}
