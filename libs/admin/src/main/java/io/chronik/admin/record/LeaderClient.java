package io.chronik.admin.record;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.NodeClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/// Sends ListOffsets, Fetch and Produce requests to one node, for partitions that it leads.
public record LeaderClient(NodeClient nodeClient, Node node, IsolationLevel isolation) {
    /// The last Fetch version that identifies topics by name.
    private static final short FETCH_VERSION = 12;

    private static final int APPEND_TIMEOUT_MS = 4_000;
    private static final Duration DOWNLOAD_WAIT = Duration.ofSeconds(15);
    private static final Duration DOWNLOAD_BACKOFF = Duration.ofMillis(50);

    /// The end offsets, without the partitions for which the node returns an error.
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return offsets(partitions, ListOffsetsRequest.LATEST_TIMESTAMP);
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, long timestamp) {
        Map<TopicPartition, ListOffsetsPartition> asked = new HashMap<>();
        for (TopicPartition each : partitions)
            asked.put(
                    each,
                    new ListOffsetsPartition()
                            .setPartitionIndex(each.partition())
                            .setTimestamp(timestamp));
        var request = ListOffsetsRequest.Builder.forConsumer(false, isolation)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic :
                nodeClient.send(node, request, ListOffsetsResponse.class).topics()) {
            for (var response : topic.partitions()) {
                if (response.errorCode() == Errors.NONE.code())
                    offsets.put(new TopicPartition(topic.name(), response.partitionIndex()), response.offset());
            }
        }
        return offsets;
    }

    /// A read waits for records that the node has to download from the object store.
    public PartitionSource log(TopicPartition id) {
        return log(id, DOWNLOAD_WAIT);
    }

    /// A read fails if its records are still being downloaded after `patience`, or after the node's own short wait.
    public PartitionSource log(TopicPartition id, Duration patience) {
        return new PartitionSource() {
            @Override
            public int partition() {
                return id.partition();
            }

            @Override
            public Chunk read(long offset, int maxBytes) {
                return fetch(id, offset, maxBytes, System.nanoTime() + patience.toNanos());
            }
        };
    }

    private PartitionSource.Chunk fetch(TopicPartition partition, long offset, int maxBytes, long deadlineNs) {
        var asked = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, maxBytes, Optional.empty());
        var request = FetchRequest.Builder.forConsumer(FETCH_VERSION, 0, 0, Map.of(partition, asked))
                .isolationLevel(isolation)
                .setMaxBytes(maxBytes);
        FetchResponseData whole =
                nodeClient.send(node, request, FetchResponse.class).data();
        NodeClient.check(whole.errorCode(), null, partition);
        if (whole.responses().isEmpty()) NodeClient.check(Errors.THROTTLING_QUOTA_EXCEEDED.code(), null, partition);
        var response = whole.responses().getFirst().partitions().getFirst();
        if (response.errorCode() == Errors.OFFSET_NOT_AVAILABLE.code()) {
            if (System.nanoTime() - deadlineNs >= 0) {
                String message = partition + ": offset " + offset
                        + " is not available yet. If it is in the object store, see `chronik storage status`";
                throw new Failure(message, new OffsetNotAvailableException(message));
            }
            LockSupport.parkNanos(DOWNLOAD_BACKOFF.toNanos());
            return fetch(partition, offset, maxBytes, deadlineNs);
        }
        if (response.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            long start = AdminResults.resultFor(
                    partition, offsets(List.of(partition), ListOffsetsRequest.EARLIEST_TIMESTAMP));
            return offset < start
                    ? fetch(partition, start, maxBytes, deadlineNs)
                    : new PartitionSource.Chunk(MemoryRecords.EMPTY, List.of(), start);
        }
        boolean isLost = response.errorCode() == Errors.CORRUPT_MESSAGE.code();
        NodeClient.check(response.errorCode(), isLost ? PartitionSource.lostRecords(offset) : null, partition);
        return new PartitionSource.Chunk(
                (MemoryRecords) FetchResponse.recordsOrFail(response),
                requireNonNullElse(response.abortedTransactions(), List.of()),
                response.logStartOffset());
    }

    /// Produces one record with acks=all, without retries, and returns its offset.
    public long append(TopicIdPartition partition, SimpleRecord record) {
        var batch = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.partition())
                .setRecords(MemoryRecords.withRecords(Compression.NONE, record));
        var asked = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(APPEND_TIMEOUT_MS);
        asked.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setTopicId(partition.topicId())
                        .setPartitionData(List.of(batch)));
        var topics = nodeClient
                .send(node, ProduceRequest.builder(asked), ProduceResponse.class)
                .data()
                .responses();
        var response = topics.iterator().next().partitionResponses().getFirst();
        NodeClient.check(response.errorCode(), reasonOf(response), partition.topicPartition());
        return response.baseOffset();
    }

    /// The record's own error, if it has one, says more than that of its batch.
    private static @Nullable String reasonOf(ProduceResponseData.PartitionProduceResponse response) {
        String ofRecord = response.recordErrors().isEmpty()
                ? null
                : response.recordErrors().getFirst().batchIndexErrorMessage();
        return ofRecord == null ? response.errorMessage() : ofRecord;
    }
}
