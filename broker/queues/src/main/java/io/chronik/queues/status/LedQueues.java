package io.chronik.queues.status;

import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.QueueStatus.Result;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.partitions.coordinator.Results;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.runtime.PartitionStatus;
import io.chronik.queues.runtime.SharePartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Reads the status of the share partitions that this node leads. That loads those that no consumer has used, so the
/// figures are right after a restart too. Thread-safe.
record LedQueues(Supplier<ClusterImage> metadata, Supplier<SharePartitions> runtime, OldestRecords oldest) {
    /// How long [#read] takes at most, apart from one read of the disk.
    static final int MAX_WAIT_MS = 2_000;

    private static final int LOAD_WAIT_MS = 1_500;
    /// How long a partition gets to find its delayed records, before the status says that some are unexamined.
    private static final int SCAN_WAIT_MS = 750;

    private static final int SCAN_POLL_MS = 25;

    /// One result for each partition of the request. Blocks.
    List<Result> read(QueueStatusRequest request) {
        long beginNs = System.nanoTime();
        List<QueuePartition> ids = request.partitions();
        List<CompletableFuture<PartitionStatus>> statuses =
                new ArrayList<>(ids.stream().map(this::status).toList());
        awaitAll(statuses);
        while (elapsedMs(beginNs) < SCAN_WAIT_MS && statuses.stream().anyMatch(LedQueues::isScanning)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SCAN_POLL_MS));
            for (int i = 0; i < ids.size(); i++) {
                if (isScanning(statuses.get(i))) statuses.set(i, status(ids.get(i)));
            }
            awaitAll(statuses);
        }
        return statuses.stream()
                .map(status -> result(status, request.maxHolds(), elapsedMs(beginNs) < MAX_WAIT_MS))
                .toList();
    }

    private CompletableFuture<PartitionStatus> status(QueuePartition id) {
        ClusterImage image = metadata.get();
        try {
            MetadataVersions.require(image, MetadataVersions.QUEUES, "A share group");
            var topic = image.topic(id.topic())
                    .orElseThrow(() -> new UnknownTopicOrPartitionException("the topic does not exist"));
            return runtime.get()
                    .status(id.group(), new PartitionId(topic.id(), id.partition()))
                    .orTimeout(LOAD_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (ApiException rejected) {
            return CompletableFuture.failedFuture(rejected);
        }
    }

    private static void awaitAll(List<CompletableFuture<PartitionStatus>> statuses) {
        var _ = Results.ofAll(statuses).handle((_, _) -> true).join();
    }

    private static boolean isScanning(CompletableFuture<PartitionStatus> status) {
        return !status.isCompletedExceptionally() && StatusView.isScanning(status.join());
    }

    private Result result(CompletableFuture<PartitionStatus> future, int maxHolds, boolean mayReadDisk) {
        try {
            PartitionStatus status = future.join();
            Optional<Long> ageMs = oldest.ageMs(status, System.currentTimeMillis(), mayReadDisk);
            return Result.of(StatusView.of(status, ageMs, maxHolds));
        } catch (CompletionException failure) {
            return Result.failed(
                    switch (failure.getCause()) {
                        case TimeoutException _ -> "its leader is still loading the group's state";
                        case NotLeaderOrFollowerException _ -> "its leader is changing";
                        case null -> throw failure;
                        case Throwable cause -> String.valueOf(cause.getMessage());
                    });
        }
    }

    private static long elapsedMs(long beginNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
    }
}
