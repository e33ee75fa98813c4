package io.chronik.groups.coordinator.coverage;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.jspecify.annotations.Nullable;

/// Runs the [ShareCoverage] for groups that send no requests. A partition of `__consumer_offsets` is swept when it is
/// loaded, and when a topic appears or grows, until that succeeds. It has one sweep at a time, which covers one group
/// at a time. Any thread.
public final class CoverageSweeps {
    private static final long RETRY_MS = 1_000;

    private final ShareCoverage coverage;

    // Guarded by this.
    private ClusterImage image = ClusterImage.EMPTY;
    private final Set<Integer> led = new TreeSet<>();
    private final Set<Integer> sweeping = new HashSet<>();
    /// The partitions that need another sweep, with the topics whose subscribers it looks at too.
    private final Map<Integer, Set<String>> due = new HashMap<>();

    public CoverageSweeps(ShareCoverage coverage) {
        this.coverage = coverage;
    }

    public synchronized void onLoad(int partition) {
        led.add(partition);
        request(partition, Set.of());
    }

    public synchronized void onUnload(int partition) {
        led.remove(partition);
        due.remove(partition);
    }

    /// Call after Kafka's coordinator has been told of `next`.
    @SuppressWarnings("ReferenceEquality") // Images share what has not changed.
    public synchronized void onImage(ClusterImage next) {
        ClusterImage before = image;
        image = next;
        if (next.topicsById() == before.topicsById() || !hasShareStates()) return;
        Set<String> grown = new HashSet<>();
        for (Uuid id : next.topicsChangedSince(before)) {
            if (partitionCount(next, id) > partitionCount(before, id))
                next.topic(id).map(TopicImage::name).ifPresent(grown::add);
        }
        if (!grown.isEmpty()) led.forEach(partition -> request(partition, grown));
    }

    private static int partitionCount(ClusterImage image, Uuid topicId) {
        return image.topic(topicId).map(topic -> topic.partitions().size()).orElse(0);
    }

    /// A sweep must not create the state topic, which a restore may be about to bring.
    private boolean hasShareStates() {
        return image.topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME).isPresent();
    }

    private void request(int partition, Set<String> topics) {
        if (!hasShareStates()) return;
        due.computeIfAbsent(partition, _ -> new HashSet<>()).addAll(topics);
        if (sweeping.add(partition)) coverage.after(0, () -> sweepIfDue(partition));
    }

    /// Null ends the partition's sweeps.
    private synchronized @Nullable Set<String> takeDue(int partition) {
        if (!due.containsKey(partition)) sweeping.remove(partition);
        return due.remove(partition);
    }

    private void sweepIfDue(int partition) {
        Set<String> topics = takeDue(partition);
        if (topics == null) return;
        var _ = coverage.write(partition, view -> new CoordinatorResult<>(List.of(), view.groupsWithGaps(topics)))
                .thenCompose(this::coverAll)
                .whenComplete((covered, failure) -> {
                    if (failure == null ? covered : Errors.forException(failure) == Errors.NOT_COORDINATOR)
                        sweepIfDue(partition);
                    else retry(partition, topics);
                });
    }

    private CompletableFuture<Boolean> coverAll(List<String> groupIds) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (String groupId : groupIds)
            all = all.thenCompose(others -> coverage.cover(groupId).thenApply(covered -> others && covered));
        return all;
    }

    private synchronized void retry(int partition, Set<String> topics) {
        if (led.contains(partition)) request(partition, topics);
        coverage.after(RETRY_MS, () -> sweepIfDue(partition));
    }
}
