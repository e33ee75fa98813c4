package io.chronik.queues.status;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.QueueStatus.Result;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/// Gathers the status of share partitions from their leaders, which are asked at the same time. Thread-safe.
record QueueStatusReader(Supplier<ClusterImage> metadata, Leaders leaders) {
    /// The way to every node, including this one.
    @FunctionalInterface
    interface Leaders {
        /// Completes with one result for each partition of the request, or fails, within a few seconds.
        CompletableFuture<List<Result>> ask(int nodeId, QueueStatusRequest request);
    }

    /// One result for each partition, in the same order. Blocks.
    List<Result> read(List<QueuePartition> partitions, int maxHolds) {
        ClusterImage image = metadata.get();
        Map<QueuePartition, Result> results = new HashMap<>();
        Map<Integer, List<QueuePartition>> byLeader = new TreeMap<>();
        for (QueuePartition id : partitions.stream().distinct().toList()) {
            PartitionImage placed = image.partition(new TopicPartition(id.topic(), id.partition()))
                    .orElse(null);
            if (placed == null) results.put(id, Result.failed("the partition does not exist"));
            else if (!placed.hasLeader()) results.put(id, Result.failed("it has no leader; see `chronik health`"));
            else
                byLeader.computeIfAbsent(placed.leader(), _ -> new ArrayList<>())
                        .add(id);
        }
        Map<Integer, CompletableFuture<List<Result>>> responses = new HashMap<>();
        byLeader.forEach((node, led) -> responses.put(node, ask(node, led, maxHolds)));
        byLeader.forEach((node, led) -> {
            List<Result> received = requireNonNull(responses.get(node)).join();
            for (int i = 0; i < led.size(); i++) results.put(led.get(i), received.get(i));
        });
        return partitions.stream().map(results::get).toList();
    }

    private CompletableFuture<List<Result>> ask(int node, List<QueuePartition> led, int maxHolds) {
        Result silent = Result.failed("its leader, node " + node + ", did not respond");
        return leaders.ask(node, new QueueStatusRequest(led, maxHolds))
                .exceptionally(_ -> Collections.nCopies(led.size(), silent));
    }
}
