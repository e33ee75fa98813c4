package io.chronik.queues;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.Records;

/// Builds the requests of one member for one topic, with the epochs of its session, and reads the responses.
public final class ShareRequests {
    private final String group;
    private final String member;
    private final Uuid topicId;
    private int epoch;

    public ShareRequests(String group, String member, Uuid topicId) {
        this.group = group;
        this.member = member;
        this.topicId = topicId;
    }

    /// Does not wait, and takes up to 500 records.
    public ShareFetchRequestData fetch(int... partitions) {
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch++)
                .setMinBytes(1)
                .setMaxRecords(500)
                .setBatchSize(500);
        if (partitions.length == 0) return request;
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        for (int partition : partitions)
            topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition));
        request.topics().add(topic);
        return request;
    }

    /// For partition 0.
    public ShareFetchRequestData fetchAcknowledging(long firstOffset, long lastOffset, byte type) {
        ShareFetchRequestData request = fetch(0);
        var batch = new ShareFetchRequestData.AcknowledgementBatch()
                .setFirstOffset(firstOffset)
                .setLastOffset(lastOffset)
                .setAcknowledgeTypes(List.of(type));
        request.topics().iterator().next().partitions().iterator().next().setAcknowledgementBatches(List.of(batch));
        return request;
    }

    public ShareAcknowledgeRequestData acknowledge(long firstOffset, long lastOffset, byte type) {
        return acknowledge(0, batch(firstOffset, lastOffset, type));
    }

    public ShareAcknowledgeRequestData acknowledge(
            int partition, ShareAcknowledgeRequestData.AcknowledgementBatch... batches) {
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setPartitionIndex(partition)
                        .setAcknowledgementBatches(List.of(batches)));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch++);
        request.topics().add(topic);
        return request;
    }

    public static ShareAcknowledgeRequestData.AcknowledgementBatch batch(long first, long last, Byte... types) {
        return new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(List.of(types));
    }

    /// The response in short, such as `p0 0-4x1 5-9x2; p1 NOT_LEADER_OR_FOLLOWER`. The x precedes the delivery count.
    public static String summary(ShareFetchResponseData response) {
        if (response.errorCode() != 0)
            return Errors.forCode(response.errorCode()).name();
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(ShareRequests::summary)
                .sorted()
                .collect(Collectors.joining("; "));
    }

    private static String summary(ShareFetchResponseData.PartitionData partition) {
        StringBuilder text = new StringBuilder("p" + partition.partitionIndex());
        if (partition.acknowledgeErrorCode() != 0)
            text.append(" ack:").append(Errors.forCode(partition.acknowledgeErrorCode()));
        if (partition.errorCode() != 0) text.append(' ').append(Errors.forCode(partition.errorCode()));
        for (var range : partition.acquiredRecords())
            text.append(" %d-%dx%d".formatted(range.firstOffset(), range.lastOffset(), range.deliveryCount()));
        return text.toString();
    }

    /// The error of the request, or else of its first partition.
    public static Errors errorOf(ShareAcknowledgeResponseData response) {
        if (response.errorCode() != 0 || response.responses().isEmpty()) return Errors.forCode(response.errorCode());
        return Errors.forCode(
                response.responses().iterator().next().partitions().getFirst().errorCode());
    }

    public static ShareFetchResponseData.PartitionData firstPartition(ShareFetchResponseData response) {
        return response.responses().iterator().next().partitions().getFirst();
    }

    /// The offsets of all records in the first partition, acquired or not. Every batch must have a valid CRC.
    public static List<Long> sentOffsets(ShareFetchResponseData response) {
        Records records = (Records) firstPartition(response).records();
        records.batches().forEach(batch -> batch.ensureValid());
        return StreamSupport.stream(records.records().spliterator(), false)
                .map(Record::offset)
                .toList();
    }
}
