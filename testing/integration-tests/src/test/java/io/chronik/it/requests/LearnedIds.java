package io.chronik.it.requests;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Extracts ids, members, epochs and offsets from responses, for use in later requests.
record LearnedIds(Cluster cluster, Conversation conversation) {

    void learn(ApiMessage answer) {
        switch (answer) {
            case MetadataResponseData metadata -> onMetadata(metadata);
            case CreateTopicsResponseData created ->
                created.topics().forEach(topic -> {
                    if (topic.errorCode() == 0) {
                        int known = cluster.topic(topic.name());
                        cluster.onTopic(known, topic.topicId(), topic.numPartitions());
                    }
                });
            case DeleteTopicsResponseData deleted ->
                deleted.responses().forEach(topic -> {
                    if (topic.errorCode() == 0) {
                        cluster.onNoTopic(cluster.topic(topic.name()));
                    }
                });
            case FetchResponseData fetched -> conversation.onSession(fetched.sessionId());
            case ListOffsetsResponseData listed ->
                listed.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(partition -> cluster.onEnd(
                                        cluster.topic(topic.name()), partition.partitionIndex(), partition.offset())));
            case GetTelemetrySubscriptionsResponseData subscription -> {
                conversation.instanceId = subscription.clientInstanceId();
                conversation.subscriptionId = subscription.subscriptionId();
            }
            case ProduceResponseData produced -> onProduced(produced);
            case InitProducerIdResponseData producer -> {
                if (producer.errorCode() == 0) {
                    conversation.onProducerId(producer.producerId(), producer.producerEpoch());
                }
            }
            case JoinGroupResponseData joined -> onJoined(joined);
            case ConsumerGroupHeartbeatResponseData heartbeat -> {
                if (heartbeat.errorCode() == 0) {
                    conversation.consumerMember = heartbeat.memberId() == null ? "" : heartbeat.memberId();
                    conversation.memberEpoch = Math.max(0, heartbeat.memberEpoch());
                } else {
                    conversation.memberEpoch = 0;
                }
            }
            default -> {}
        }
    }

    private void onMetadata(MetadataResponseData metadata) {
        for (var broker : metadata.brokers()) {
            cluster.onNode(metadata.clusterId(), broker.nodeId());
        }
        for (var topic : metadata.topics()) {
            int known = cluster.topic(topic.name());
            if (topic.errorCode() == 0) {
                cluster.onTopic(known, topic.topicId(), topic.partitions().size());
            } else if (topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                cluster.onNoTopic(known);
            }
        }
    }

    private void onProduced(ProduceResponseData produced) {
        for (var topic : produced.responses()) {
            int known = topic(topic.name(), topic.topicId());
            for (var partition : topic.partitionResponses()) {
                if (partition.errorCode() == 0) {
                    cluster.onEnd(known, partition.index(), partition.baseOffset() + 1);
                } else if (partition.errorCode() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code()
                        || partition.errorCode() == Errors.NOT_ENOUGH_REPLICAS.code()) {
                    conversation.onProducerId(-1, (short) -1);
                }
            }
        }
    }

    private int topic(@Nullable String name, Uuid id) {
        return id.equals(Uuid.ZERO_UUID) ? cluster.topic(name) : cluster.topic(id);
    }

    private void onJoined(JoinGroupResponseData joined) {
        conversation.classicMember = joined.memberId();
        if (joined.errorCode() == 0) {
            conversation.generation = joined.generationId();
            conversation.leads = joined.memberId().equals(joined.leader());
            conversation.members = joined.members().stream()
                    .map(JoinGroupResponseData.JoinGroupResponseMember::memberId)
                    .toList();
        }
    }
}
