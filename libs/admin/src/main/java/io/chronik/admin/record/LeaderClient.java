package io.chronik.admin.record;

import io.chronik.admin.record.LeaderRequest.Fetched;
import io.chronik.admin.record.LeaderRequest.Transport;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/// Sends [LeaderRequest]s to one node, for partitions that it leads. Every method blocks, and throws a [Failure].
public record LeaderClient(Transport transport, Node node, IsolationLevel isolation) {
    private static final int APPEND_TIMEOUT_MS = 4_000;
    private static final Duration DOWNLOAD_WAIT = Duration.ofSeconds(15);

    public LeaderClient(NodeClient client, Node node, IsolationLevel isolation) {
        this((to, request) -> client.send(to, request, AbstractResponse.class), node, isolation);
    }

    /// The end offsets, without the partitions for which the node returns an error.
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        var request = LeaderRequest.offsets(partitions, ListOffsetsRequest.LATEST_TIMESTAMP, isolation);
        request.send(transport, node).forEach((partition, end) -> {
            if (end.errorCode() == Errors.NONE.code()) ends.put(partition, end.offset());
        });
        return ends;
    }

    /// A read waits for records that the node has to download from the object store.
    public PartitionSource log(TopicPartition id) {
        return log(id, DOWNLOAD_WAIT);
    }

    /// A read fails if its records are still being downloaded after `patience`, or after the node's own short wait.
    public PartitionSource log(TopicPartition id, Duration patience) {
        Retries retries = new Retries(patience, OffsetNotAvailableException.class);
        return new PartitionSource() {
            @Override
            public int partition() {
                return id.partition();
            }

            @Override
            public Chunk read(long offset, int maxBytes) {
                try {
                    return retries.run(() -> readFrom(id, offset, maxBytes));
                } catch (Failure e) {
                    if (!(e.getCause() instanceof OffsetNotAvailableException)) throw e;
                    String message = id + ": offset " + offset
                            + " is not available yet. If it is in the object store, see `chronik storage status`";
                    throw new Failure(message, new OffsetNotAvailableException(message));
                }
            }
        };
    }

    private PartitionSource.Chunk readFrom(TopicPartition partition, long offset, int maxBytes) {
        Optional<Fetched> fetched = fetch(partition, offset, maxBytes, LeaderRequest.NO_WAIT);
        if (fetched.isPresent()) return fetched.get().chunk();
        long start = send(LeaderRequest.startOffset(partition, isolation), partition);
        return offset < start
                ? readFrom(partition, start, maxBytes)
                : new PartitionSource.Chunk(MemoryRecords.EMPTY, List.of(), start);
    }

    /// One [fetch][LeaderRequest#fetch] by the topic's name, without retries.
    public Optional<Fetched> fetch(TopicPartition partition, long offset, int maxBytes, int waitMs) {
        var byName = new TopicIdPartition(Uuid.ZERO_UUID, partition);
        return send(LeaderRequest.fetch(byName, offset, maxBytes, isolation, waitMs), partition);
    }

    /// Produces one record with acks=all, without retries, and returns its offset.
    public long append(TopicIdPartition partition, SimpleRecord record) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, record);
        return send(LeaderRequest.produce(partition, batch, APPEND_TIMEOUT_MS), partition.topicPartition());
    }

    private <T> T send(LeaderRequest<T> request, TopicPartition partition) {
        try {
            return request.send(transport, node);
        } catch (ApiException e) {
            throw new Failure(partition + ": " + AdminResults.reason(e), e);
        }
    }
}
