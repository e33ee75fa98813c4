package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Decision;
import java.util.List;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;

/// Blocks of producer ids: each id is given out once in the life of the cluster.
public final class ProducerIds {
    private static final int BLOCK_SIZE = 1000;

    private ProducerIds() {}

    /// @throws BrokerIdNotRegisteredException when the node that asks is not registered
    /// @throws StaleBrokerEpochException when it has registered anew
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
