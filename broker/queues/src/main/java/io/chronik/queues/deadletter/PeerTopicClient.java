package io.chronik.queues.deadletter;

import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.server.controller.ControllerRequests;
import io.chronik.server.controller.MetadataService;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ProduceRequestData;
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

/// The [TopicClient] that sends ordinary Fetch and Produce requests to a partition's leader, also when that is this
/// node. A dead letter therefore passes every check that a producer's record does.
///
/// @param connections by node id
/// @param decoder decompresses what was fetched
public record PeerTopicClient(
        MetadataService metadata, BiFunction<Integer, Purpose, PeerConnection> connections, Executor decoder)
        implements TopicClient {
    /// Longer than it takes to drop a dead follower from the ISR, because a write that times out is written twice.
    private static final int APPEND_TIMEOUT_MS = 15_000;

    private static final int TIMEOUT_MS = APPEND_TIMEOUT_MS + 5_000;

    @Override
    public CompletionStage<Selection> read(TopicIdPartition partition, List<Long> offsets, int maxBytes) {
        long offset = offsets.getFirst();
        var position = new FetchRequest.PartitionData(partition.topicId(), offset, -1, maxBytes, Optional.empty());
        var request = FetchRequest.Builder.forConsumer(
                        ApiKeys.FETCH.latestVersion(false), 0, 0, Map.of(partition.topicPartition(), position))
                .setMaxBytes(maxBytes);
        return send(partition, Purpose.CLIENT_READS, request, PeerTopicClient::batchesIn)
                .thenCompose(fetched -> fetched.isPresent()
                        ? CompletableFuture.supplyAsync(() -> Selection.of(fetched.get(), offsets, maxBytes), decoder)
                        : outOfRange(partition, offset));
    }

    /// A copy on the heap. Empty if the offset is out of range.
    private static Optional<MemoryRecords> batchesIn(AbstractResponse response) {
        FetchResponseData data = ((FetchResponse) response).data();
        check(data.errorCode(), null);
        if (data.responses().isEmpty()) return Optional.of(MemoryRecords.EMPTY);
        var partition = data.responses().getFirst().partitions().getFirst();
        if (partition.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) return Optional.empty();
        check(partition.errorCode(), null);
        ByteBuffer received = ((MemoryRecords) FetchResponse.recordsOrFail(partition)).buffer();
        return Optional.of(MemoryRecords.readableRecords(
                ByteBuffer.allocate(received.remaining()).put(received).flip()));
    }

    /// The offset was committed once. If it is not below the log start offset, an unclean election has lost it.
    private CompletionStage<Selection> outOfRange(TopicIdPartition partition, long offset) {
        ListOffsetsPartition earliest = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP);
        var request = ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(Map.of(partition.topicPartition(), earliest)));
        return send(partition, Purpose.CLIENT_READS, request, response -> {
            var found = ((ListOffsetsResponse) response)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst();
            check(found.errorCode(), null);
            return Selection.deletedBefore(Math.max(found.offset(), offset + 1));
        });
    }

    @Override
    public CompletionStage<?> produce(TopicIdPartition partition, MemoryRecords batch) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(APPEND_TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setTopicId(partition.topicId())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(batch))));
        return send(partition, Purpose.CLIENT_WRITES, ProduceRequest.builder(request), response -> {
            var topic =
                    ((ProduceResponse) response).data().responses().iterator().next();
            var appended = topic.partitionResponses().getFirst();
            check(appended.errorCode(), null);
            return appended.baseOffset();
        });
    }

    @Override
    public CompletionStage<?> createDeadLetterTopic(String name, Map<String, String> configs) {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.configs().add(config(Destination.ENABLE, "true"));
        topic.configs().add(config("message.timestamp.type", "CreateTime"));
        configs.forEach((key, value) -> topic.configs().add(config(key, value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return metadata.submit(ControllerRequests.CREATE_TOPICS, request).thenAccept(response -> {
            for (var result : response.topics()) {
                if (result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code())
                    check(result.errorCode(), result.errorMessage());
            }
        });
    }

    private static CreatableTopicConfig config(String name, String value) {
        return new CreatableTopicConfig().setName(name).setValue(value);
    }

    private <T> CompletionStage<T> send(
            TopicIdPartition partition,
            Purpose purpose,
            AbstractRequest.Builder<? extends AbstractRequest> request,
            Function<AbstractResponse, T> reader) {
        PartitionImage state = metadata.image().partition(partition).orElse(null);
        if (state == null) return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception());
        if (!state.hasLeader())
            return CompletableFuture.failedFuture(new LeaderNotAvailableException(partition + " has no leader"));
        return connections
                .apply(state.leader(), purpose)
                .send(request, TIMEOUT_MS)
                .thenApply(response -> {
                    try {
                        return reader.apply(response.body());
                    } finally {
                        response.release().run();
                    }
                });
    }

    private static void check(short errorCode, @Nullable String message) {
        if (errorCode != Errors.NONE.code()) throw Errors.forCode(errorCode).exception(message);
    }
}
