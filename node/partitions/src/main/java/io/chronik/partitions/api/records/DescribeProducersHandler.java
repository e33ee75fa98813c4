package io.chronik.partitions.api.records;

import io.chronik.api.request.ApiHandler;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.net.ClientRequest;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeProducersResponse;

/// DescribeProducers: the active producers of a partition, with the start offset of each open transaction
/// (KIP-664). Followers respond too, because `kafka-transactions find-hanging --broker-id` asks a node about all
/// its replicas.
public record DescribeProducersHandler(PartitionLookup lookup) implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        DescribeProducersResponseData data = new DescribeProducersResponseData();
        Set<TopicPartition> described = new HashSet<>();
        for (TopicRequest topic :
                ((DescribeProducersRequest) request.body()).data().topics()) {
            TopicResponse result = new TopicResponse().setName(topic.name());
            for (int partition : topic.partitionIndexes()) {
                // Describe each partition once, or a short request could ask for all producers a million times.
                if (described.add(new TopicPartition(topic.name(), partition)))
                    result.partitions().add(describe(topic.name(), partition));
            }
            data.topics().add(result);
        }
        request.reply(new DescribeProducersResponse(data));
    }

    private PartitionResponse describe(String topic, int partition) {
        PartitionResponse result = new PartitionResponse().setPartitionIndex(partition);
        if (!Topic.isValid(topic)) return failed(result, Errors.INVALID_TOPIC_EXCEPTION);
        return switch (lookup.find(topic, Uuid.ZERO_UUID, partition)) {
            case PartitionLookup.Found.Missing(Errors error) ->
                lookup.image().topic(topic).isPresent() ? result.setErrorCode(error.code()) : failed(result, error);
            case PartitionLookup.Found.Local(Partition replica) -> {
                if (replica.view().role() == PartitionView.Role.IDLE)
                    yield result.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
                for (ActiveProducer producer : replica.view().log().producers()) {
                    result.activeProducers()
                            .add(new ProducerState()
                                    .setProducerId(producer.producerId())
                                    .setProducerEpoch(producer.producerEpoch())
                                    .setLastSequence(producer.lastSequence())
                                    .setLastTimestamp(producer.lastTimestampMs())
                                    .setCoordinatorEpoch(producer.coordinatorEpoch())
                                    .setCurrentTxnStartOffset(producer.transactionStart()));
                }
                yield result;
            }
        };
    }

    private static PartitionResponse failed(PartitionResponse result, Errors error) {
        return result.setErrorCode(error.code()).setErrorMessage(error.message());
    }
}
