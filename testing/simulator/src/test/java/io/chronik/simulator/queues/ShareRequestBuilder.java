package io.chronik.simulator.queues;

import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.queues.model.Exchange.Ack;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;

/// The requests of one member of the group.
record ShareRequestBuilder(SimulatedTopics topics, String member) {
    /// Consecutive offsets, with one type for all or one for each.
    private record AckBatch(long firstOffset, long lastOffset, List<Byte> types) {}

    /// Adds `partitions` to the session, and all that `acks` name. The caller sets the limits.
    ShareFetchRequestData fetch(int sessionEpoch, List<Integer> partitions, List<Ack> acks) {
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(SimulatedQueue.GROUP)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch)
                .setIsRenewAck(renews(acks));
        for (int index = 0; index < topics.dataCount(); index++) {
            var partition = new ShareFetchRequestData.FetchPartition().setPartitionIndex(topics.number(index));
            for (AckBatch batch : batches(index, acks)) {
                partition
                        .acknowledgementBatches()
                        .add(new ShareFetchRequestData.AcknowledgementBatch()
                                .setFirstOffset(batch.firstOffset)
                                .setLastOffset(batch.lastOffset)
                                .setAcknowledgeTypes(batch.types));
            }
            if (!partitions.contains(index)
                    && partition.acknowledgementBatches().isEmpty()) continue;
            Uuid topicId = topics.id(index).topicId();
            if (request.topics().find(topicId) == null)
                request.topics().add(new ShareFetchRequestData.FetchTopic().setTopicId(topicId));
            request.topics().find(topicId).partitions().add(partition);
        }
        return request;
    }

    ShareAcknowledgeRequestData acknowledge(int sessionEpoch, List<Ack> acks) {
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(SimulatedQueue.GROUP)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch)
                .setIsRenewAck(renews(acks));
        for (int index = 0; index < topics.dataCount(); index++) {
            var partition =
                    new ShareAcknowledgeRequestData.AcknowledgePartition().setPartitionIndex(topics.number(index));
            for (AckBatch batch : batches(index, acks)) {
                partition
                        .acknowledgementBatches()
                        .add(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                .setFirstOffset(batch.firstOffset)
                                .setLastOffset(batch.lastOffset)
                                .setAcknowledgeTypes(batch.types));
            }
            if (partition.acknowledgementBatches().isEmpty()) continue;
            Uuid topicId = topics.id(index).topicId();
            if (request.topics().find(topicId) == null)
                request.topics().add(new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId));
            request.topics().find(topicId).partitions().add(partition);
        }
        return request;
    }

    static boolean renews(List<Ack> acks) {
        return acks.stream().anyMatch(ack -> ack.type() == Ack.RENEW);
    }

    /// `acks` ascend within each partition.
    private static List<AckBatch> batches(int partition, List<Ack> acks) {
        List<Ack> own =
                acks.stream().filter(ack -> ack.partition() == partition).toList();
        List<AckBatch> batches = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < own.size(); i++) {
            if (i + 1 < own.size() && own.get(i + 1).offset() == own.get(i).offset() + 1) continue;
            List<Byte> types = own.subList(from, i + 1).stream().map(Ack::type).toList();
            boolean uniform = types.stream().allMatch(types.getFirst()::equals);
            batches.add(
                    new AckBatch(own.get(from).offset(), own.get(i).offset(), uniform ? types.subList(0, 1) : types));
            from = i + 1;
        }
        return batches;
    }
}
