package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Decision;
import java.util.List;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;

/// Allocates blocks of producer ids. No id is ever reused within a cluster.
public final class ProducerIdBlocks {
    private static final int BLOCK_SIZE = 1000;

    private ProducerIdBlocks() {}

    /// @throws BrokerIdNotRegisteredException if the requesting node is not registered
    /// @throws StaleBrokerEpochException if it has registered again since
    public static Decision<AllocateProducerIdsResponseData> allocate(
            AllocateProducerIdsRequestData request, ClusterImage image) {
        NodeImage node = NodeLifecycle.checked(image, request.brokerId(), request.brokerEpoch());
        long firstId = image.nextProducerId();
        return new Decision<>(
                List.of(new Command.AllocateProducerIds(node.id(), node.epoch(), Math.addExact(firstId, BLOCK_SIZE))),
                new AllocateProducerIdsResponseData()
                        .setProducerIdStart(firstId)
                        .setProducerIdLen(BLOCK_SIZE));
    }
}
