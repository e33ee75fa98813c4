package io.chronik.queues.deadletter;

import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP;

import io.chronik.admin.record.LeaderRequest;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.api.request.ErrorMapping;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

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
        var request = LeaderRequest.fetch(partition, offset, maxBytes, READ_UNCOMMITTED, LeaderRequest.NO_WAIT)
                .map(fetched -> fetched.map(PeerTopicClient::copyOnHeap));
        return send(partition, Purpose.CLIENT_READS, request)
                .thenCompose(fetched -> fetched.isPresent()
                        ? CompletableFuture.supplyAsync(
                                () -> Selection.of(fetched.get(), offsets, maxBytes, ReadMemory.OF_PROCESS), decoder)
                        : outOfRange(partition, offset))
                .exceptionallyCompose(failure -> explained(partition, offset, failure));
    }

    /// A download has the same error code as a leader that has just been elected.
    private CompletionStage<Selection> explained(TopicIdPartition partition, long offset, Throwable failure) {
        if (ErrorMapping.of(failure) != Errors.OFFSET_NOT_AVAILABLE) return CompletableFuture.failedFuture(failure);
        var request = LeaderRequest.offset(partition.topicPartition(), EARLIEST_LOCAL_TIMESTAMP, READ_UNCOMMITTED);
        return send(partition, Purpose.CLIENT_READS, request)
                .thenCompose(localOffset -> CompletableFuture.failedFuture(
                        offset < localOffset ? new NotDownloaded(partition.topic(), localOffset) : failure));
    }

    private static MemoryRecords copyOnHeap(LeaderRequest.Fetched fetched) {
        ByteBuffer received = fetched.chunk().batches().buffer();
        return MemoryRecords.readableRecords(ByteBuffer.wrap(Utils.toArray(received)));
    }

    /// The offset was committed once. If it is not below the log start offset, an unclean election has lost it.
    private CompletionStage<Selection> outOfRange(TopicIdPartition partition, long offset) {
        return logStartOffset(partition).thenApply(start -> Selection.deletedBefore(Math.max(start, offset + 1)));
    }

    @Override
    public CompletionStage<Long> logStartOffset(TopicIdPartition partition) {
        return send(
                partition,
                Purpose.CLIENT_READS,
                LeaderRequest.startOffset(partition.topicPartition(), READ_UNCOMMITTED));
    }

    @Override
    public CompletionStage<?> produce(TopicIdPartition partition, MemoryRecords batch) {
        return send(partition, Purpose.CLIENT_WRITES, LeaderRequest.produce(partition, batch, APPEND_TIMEOUT_MS));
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
                Errors error = Errors.forCode(result.errorCode());
                if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS)
                    throw error.exception(result.errorMessage());
            }
        });
    }

    private static CreatableTopicConfig config(String name, String value) {
        return new CreatableTopicConfig().setName(name).setValue(value);
    }

    private <T> CompletionStage<T> send(TopicIdPartition partition, Purpose purpose, LeaderRequest<T> request) {
        PartitionImage state = metadata.image().partition(partition).orElse(null);
        if (state == null) return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception());
        if (!state.hasLeader())
            return CompletableFuture.failedFuture(new LeaderNotAvailableException(partition + " has no leader"));
        return connections
                .apply(state.leader(), purpose)
                .send(request.builder(), TIMEOUT_MS)
                .thenApply(response -> {
                    try {
                        return request.reader().apply(response.body());
                    } finally {
                        response.release().run();
                    }
                });
    }
}
