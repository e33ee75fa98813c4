package io.chronik.simulator.queues;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.SentRecords;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.queues.model.Content;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/// A ShareFetch or ShareAcknowledge response, as a consumer reads it.
record ShareReply(Errors error, List<Part> parts) {
    /// @param counts the delivery count of each acquired offset
    /// @param contents the records that were sent for them
    /// @param isRedriven whether they come from dead letters. Only such a batch has no leader epoch.
    record Part(
            int partition,
            Errors error,
            Errors ackError,
            SortedMap<Long, Integer> counts,
            Map<Long, Content> contents,
            boolean isRedriven) {}

    /// Closes the response's log slices.
    static ShareReply of(AbstractResponse response, SimulatedTopics topics) {
        List<Part> parts = new ArrayList<>();
        if (response instanceof ShareFetchResponse fetch) {
            for (var topic : fetch.data().responses()) {
                for (var partition : topic.partitions())
                    parts.add(fetched(index(topics, topic.topicId(), partition.partitionIndex()), partition));
            }
            return new ShareReply(fetch.error(), parts);
        }
        ShareAcknowledgeResponse acknowledge = (ShareAcknowledgeResponse) response;
        for (var topic : acknowledge.data().responses()) {
            for (var partition : topic.partitions()) {
                Errors error = Errors.forCode(partition.errorCode());
                int index = index(topics, topic.topicId(), partition.partitionIndex());
                parts.add(new Part(index, Errors.NONE, error, new TreeMap<>(), Map.of(), false));
            }
        }
        return new ShareReply(acknowledge.error(), parts);
    }

    private static int index(SimulatedTopics topics, Uuid topicId, int partition) {
        return topics.index(new TopicIdPartition(topicId, partition, ""));
    }

    /// The Java client skips a record that is not in the next of the acquired ranges, so both must ascend.
    private static Part fetched(int index, ShareFetchResponseData.PartitionData partition) {
        SortedMap<Long, Integer> counts = new TreeMap<>();
        for (var range : partition.acquiredRecords()) {
            check(
                    counts.isEmpty() || counts.lastKey() < range.firstOffset(),
                    "Q6: the ranges do not ascend: %s",
                    partition);
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                counts.put(offset, (int) range.deliveryCount());
            }
        }
        Map<Long, Content> contents = new HashMap<>();
        long lastOffset = -1;
        boolean isRedriven = false;
        for (RecordBatch batch : SentRecords.of(partition.records()).batches()) {
            check(
                    batch.baseOffset() > lastOffset && batch.isValid(),
                    "Q6: %s is damaged, or follows offset %d",
                    batch,
                    lastOffset);
            lastOffset = batch.lastOffset();
            isRedriven = batch.partitionLeaderEpoch() == RecordBatch.NO_PARTITION_LEADER_EPOCH;
            for (Record record : batch) {
                if (counts.containsKey(record.offset())) contents.put(record.offset(), Content.of(record));
            }
        }
        return new Part(
                index,
                Errors.forCode(partition.errorCode()),
                Errors.forCode(partition.acknowledgeErrorCode()),
                counts,
                contents,
                isRedriven);
    }

    int acquiredCount() {
        return parts.stream().mapToInt(part -> part.counts.size()).sum();
    }

    /// Whether the consumer should look for the leaders again.
    boolean hasFailed() {
        return error != Errors.NONE
                || parts.stream()
                        .anyMatch(part -> part.error != Errors.NONE || part.ackError == Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
