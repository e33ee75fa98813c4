package io.chronik.queues.session;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.queues.partition.SharePartition;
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

/// The acknowledgements of one request, until those of every partition are durable or have failed. Their
/// member can send nothing else meanwhile, so a long wait is added to its other locks.
final class PendingAcknowledgements {
    private static final long EXTEND_EVERY_MS = 500;

    private final ShareCall call;
    private final ShareShard shard;
    private final Map<PartitionId, PartitionResult> results = new LinkedHashMap<>();
    private final Consumer<Map<PartitionId, PartitionResult>> onDone;
    /// One more than the partitions without a result, until [#await].
    private int pending = 1;

    private long waitingSinceMs;
    private Lane.Timer timer = () -> {};

    /// Passes the acknowledgements to their share partitions. `onDone` may keep and change the map.
    PendingAcknowledgements(
            ShareCall call, ShareShard shard, ClusterImage image, Consumer<Map<PartitionId, PartitionResult>> onDone) {
        this.call = call;
        this.shard = shard;
        this.onDone = onDone;
        this.waitingSinceMs = shard.lane().nowMs();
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
                pass(partition, access.topic());
            }
        }
        // Kafka lists these only beside a partition that has acknowledgements.
        if (passedAny) withoutBatches.forEach(result -> results.put(result.id(), result));
    }

    /// Calls `onDone` when all results are there, which can be at once.
    void await() {
        pending--;
        extendLocks();
        if (pending == 0) onDone.accept(results);
    }

    private void extendLocks() {
        long waitedMs = shard.lane().nowMs() - waitingSinceMs;
        if (waitedMs > SharePartition.STALL_MS) {
            shard.extendLocks(call.groupId(), call.memberId(), waitedMs);
            waitingSinceMs += waitedMs;
        }
        timer.cancel();
        if (pending > 0) timer = shard.lane().after(EXTEND_EVERY_MS, this::extendLocks);
    }

    private void pass(PartitionAcknowledgements partition, String topic) {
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
