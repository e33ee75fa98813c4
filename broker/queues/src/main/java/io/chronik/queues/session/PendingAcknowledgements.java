package io.chronik.queues.session;

import io.chronik.metadata.ClusterImage;
import io.chronik.queues.runtime.Delivery;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.runtime.SharePartitionLeader;
import io.chronik.queues.runtime.ShareShard;
import io.chronik.queues.session.ShareCall.PartitionAcknowledgements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// The acknowledgements of one request, until those of every partition are durable or have failed.
final class PendingAcknowledgements {
    private final Map<PartitionId, PartitionResult> results = new LinkedHashMap<>();
    private final Consumer<Map<PartitionId, PartitionResult>> onDone;
    /// One more than the partitions without a result, until [#await].
    private int pending = 1;

    /// Passes the acknowledgements to their share partitions. `onDone` may keep and change the map.
    PendingAcknowledgements(
            ShareCall call, ShareShard shard, ClusterImage image, Consumer<Map<PartitionId, PartitionResult>> onDone) {
        this.onDone = onDone;
        List<PartitionResult> withoutBatches = new ArrayList<>(0);
        boolean passedAny = false;
        for (PartitionAcknowledgements partition : call.acknowledgements()) {
            PartitionId id = partition.id();
            TopicAccess access = TopicAccess.of(id, image, call.permissions());
            if (access.error() != Errors.UNKNOWN_TOPIC_ID
                    && partition.malformed().isFailure()) {
                put(id, access.topic(), partition.malformed());
            } else if (access.error() != Errors.NONE) {
                put(id, access.topic(), new ApiError(access.error(), null));
            } else if (partition.batches().isEmpty()) {
                withoutBatches.add(new PartitionResult(id, access.topic(), ApiError.NONE, Delivery.NOTHING));
            } else {
                passedAny = true;
                pass(call, shard, partition, access.topic());
            }
        }
        // Kafka lists these only beside a partition that has acknowledgements.
        if (passedAny) withoutBatches.forEach(result -> results.put(result.id(), result));
    }

    /// Calls `onDone` when all results are there, which can be at once.
    void await() {
        if (--pending == 0) onDone.accept(results);
    }

    private void pass(ShareCall call, ShareShard shard, PartitionAcknowledgements partition, String topic) {
        PartitionId id = partition.id();
        SharePartitionLeader leader = shard.find(call.groupId(), id);
        if (leader == null) {
            Errors error = shard.leads(id) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NOT_LEADER_OR_FOLLOWER;
            put(id, topic, new ApiError(error, null));
            return;
        }
        pending++;
        leader.acknowledge(call.memberId(), partition.batches(), result -> {
            put(id, topic, result);
            await();
        });
    }

    private void put(PartitionId id, String topic, ApiError result) {
        results.put(id, new PartitionResult(id, topic, result, Delivery.NOTHING));
    }
}
