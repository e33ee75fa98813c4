package io.chronik.admin.record;

import static java.util.Objects.requireNonNullElse;

import io.chronik.protocol.AdminResults;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/// A client's request to the leader of partitions, and how to read its response. It knows no connection, so that
/// commands, which block, and nodes, which do not, read and write topics in the same way.
///
/// @param reader throws the leader's error as an `ApiException`
public record LeaderRequest<T>(AbstractRequest.Builder<?> builder, Function<AbstractResponse, T> reader) {
    /// Stands in the place of a wait. Records that the leader must download are then `OFFSET_NOT_AVAILABLE`, and not an
    /// empty response.
    public static final int NO_WAIT = -1;

    /// The last Fetch version that identifies topics by name.
    private static final short FETCH_BY_NAME = 12;

    /// Sends a request to one broker, and blocks.
    public interface Transport {
        AbstractResponse send(Node broker, AbstractRequest.Builder<?> request);
    }

    public record Fetched(PartitionSource.Chunk chunk, long lastStableOffset, long highWatermark) {}

    /// The result is empty if `offset` is out of range. With a topic id other than zero, a topic that is deleted and
    /// created again is never read as one.
    public static LeaderRequest<Optional<Fetched>> fetch(
            TopicIdPartition partition, long offset, int maxBytes, IsolationLevel isolation, int waitMs) {
        short version = partition.topicId().equals(Uuid.ZERO_UUID) ? FETCH_BY_NAME : ApiKeys.FETCH.latestVersion(false);
        var position = new FetchRequest.PartitionData(partition.topicId(), offset, -1, maxBytes, Optional.empty());
        int minBytes = waitMs == NO_WAIT ? 0 : 1;
        var request = FetchRequest.Builder.forConsumer(
                        version, Math.max(0, waitMs), minBytes, Map.of(partition.topicPartition(), position))
                .isolationLevel(isolation)
                .setMaxBytes(maxBytes);
        return new LeaderRequest<>(request, response -> fetchedIn(((FetchResponse) response).data(), offset));
    }

    private static Optional<Fetched> fetchedIn(FetchResponseData response, long offset) {
        check(response.errorCode(), null);
        if (response.responses().isEmpty())
            throw new ThrottlingQuotaExceededException(
                    response.throttleTimeMs(), Errors.THROTTLING_QUOTA_EXCEEDED.message());
        var partition = response.responses().getFirst().partitions().getFirst();
        if (partition.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) return Optional.empty();
        if (partition.errorCode() == Errors.CORRUPT_MESSAGE.code())
            throw new CorruptRecordException("records at or after offset " + offset
                    + " are damaged and have no intact copy;"
                    + " on a Chronik cluster, `chronik cluster health` names them");
        check(partition.errorCode(), null);
        var chunk = new PartitionSource.Chunk(
                (MemoryRecords) FetchResponse.recordsOrFail(partition),
                requireNonNullElse(partition.abortedTransactions(), List.of()),
                partition.logStartOffset());
        return Optional.of(new Fetched(chunk, partition.lastStableOffset(), partition.highWatermark()));
    }

    /// The result of each partition has an error code of its own.
    public static LeaderRequest<Map<TopicPartition, ListOffsetsPartitionResponse>> offsets(
            Collection<TopicPartition> partitions, long timestamp, IsolationLevel isolation) {
        Map<TopicPartition, ListOffsetsPartition> asked = new HashMap<>();
        for (TopicPartition each : partitions)
            asked.put(
                    each,
                    new ListOffsetsPartition()
                            .setPartitionIndex(each.partition())
                            .setTimestamp(timestamp));
        var request = ListOffsetsRequest.Builder.forConsumer(false, isolation)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked));
        return new LeaderRequest<>(request, response -> {
            Map<TopicPartition, ListOffsetsPartitionResponse> found = new HashMap<>();
            for (var topic : ((ListOffsetsResponse) response).topics())
                topic.partitions()
                        .forEach(one -> found.put(new TopicPartition(topic.name(), one.partitionIndex()), one));
            return found;
        });
    }

    public static LeaderRequest<Long> startOffset(TopicPartition partition, IsolationLevel isolation) {
        return offset(partition, ListOffsetsRequest.EARLIEST_TIMESTAMP, isolation);
    }

    public static LeaderRequest<Long> offset(TopicPartition partition, long timestamp, IsolationLevel isolation) {
        return offsets(List.of(partition), timestamp, isolation).map(found -> {
            var start = AdminResults.resultFor(partition, found);
            check(start.errorCode(), null);
            return start.offset();
        });
    }

    /// Produces with acks=all. The result is the offset of the first record.
    public static LeaderRequest<Long> produce(TopicIdPartition partition, MemoryRecords batch, int timeoutMs) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(timeoutMs);
        var data = new PartitionProduceData().setIndex(partition.partition()).setRecords(batch);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(partition.topic())
                        .setTopicId(partition.topicId())
                        .setPartitionData(List.of(data)));
        return new LeaderRequest<>(ProduceRequest.builder(request), response -> {
            var topic =
                    ((ProduceResponse) response).data().responses().iterator().next();
            var appended = topic.partitionResponses().getFirst();
            check(appended.errorCode(), reasonOf(appended));
            return appended.baseOffset();
        });
    }

    /// The record's own error, if it has one, says more than that of its batch.
    private static @Nullable String reasonOf(ProduceResponseData.PartitionProduceResponse response) {
        String ofRecord = response.recordErrors().isEmpty()
                ? null
                : response.recordErrors().getFirst().batchIndexErrorMessage();
        return ofRecord == null ? response.errorMessage() : ofRecord;
    }

    private static void check(short errorCode, @Nullable String message) {
        if (errorCode != Errors.NONE.code()) throw Errors.forCode(errorCode).exception(message);
    }

    public <R> LeaderRequest<R> map(Function<T, R> mapper) {
        return new LeaderRequest<>(builder, reader.andThen(mapper));
    }

    public T send(Transport transport, Node leader) {
        return reader.apply(transport.send(leader, builder));
    }
}
