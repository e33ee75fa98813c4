package io.chronik.simulator.oracle;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;

/// M5: the controller tells a node of a decision only once that is committed.
public final class CommittedDecisions {
    private CommittedDecisions() {}

    public static void check(AbstractRequest request, AbstractResponse response, ClusterImage committed) {
        if (request instanceof BrokerRegistrationRequest asked
                && response instanceof BrokerRegistrationResponse registered) {
            long epoch = committed
                    .node(asked.data().brokerId())
                    .map(NodeImage::epoch)
                    .orElse(-1L);
            Oracle.check(registered.data().brokerEpoch() <= epoch, "M5: %s is not committed", response);
        }
        if (!(response instanceof AlterPartitionResponse altered)) return;
        for (var topic : altered.data().topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() != Errors.NONE.code()) continue;
                committed
                        .topic(topic.topicId())
                        .map(known -> known.partitions().get(partition.partitionIndex()))
                        .ifPresent(state -> Oracle.check(
                                partition.partitionEpoch() <= state.partitionEpoch(),
                                "M5: %s is not committed",
                                response));
            }
        }
    }
}
