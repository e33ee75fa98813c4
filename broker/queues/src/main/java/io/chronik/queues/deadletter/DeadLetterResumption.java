package io.chronik.queues.deadletter;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Loads the share partitions of groups with a dead-letter topic on a new leader. Otherwise the dead letters that
/// its predecessor had not written would wait for the group's next fetch. Thread-safe.
public final class DeadLetterResumption {
    /// Collects the partitions of one failover.
    private static final long PAUSE_MS = 1_000;

    /// Coordinators may be failing over too. A group that is still unknown after that resumes with its next fetch.
    private static final int MAX_ATTEMPTS = 60;

    /// Loads a share partition, or fails.
    public interface Loader {
        CompletableFuture<?> load(String groupId, TopicIdPartition partition);
    }

    private final Supplier<Set<String>> groups;
    private final GroupPositions positions;
    private final Loader loader;
    private final Lane lane;
    private final Set<TopicIdPartition> elected = new LinkedHashSet<>();

    /// @param groups those that have a dead-letter topic
    public DeadLetterResumption(Supplier<Set<String>> groups, GroupPositions positions, Loader loader, Lane lane) {
        this.groups = groups;
        this.positions = positions;
        this.loader = loader;
        this.lane = lane;
    }

    public void onLeading(TopicIdPartition partition) {
        lane.execute(() -> {
            if (elected.isEmpty()) lane.after(PAUSE_MS, this::resumeAll);
            elected.add(partition);
        });
    }

    private void resumeAll() {
        List<TopicIdPartition> partitions = List.copyOf(elected);
        elected.clear();
        for (String groupId : groups.get()) resume(groupId, partitions, 1);
    }

    private void resume(String groupId, List<TopicIdPartition> partitions, int attempt) {
        var _ = positions
                .startOffsets(groupId)
                .thenCompose(starts -> load(groupId, partitions, starts.orElseThrow()))
                .exceptionally(_ -> {
                    if (attempt < MAX_ATTEMPTS) lane.after(PAUSE_MS, () -> resume(groupId, partitions, attempt + 1));
                    return null;
                });
    }

    /// A share partition that has not started is left alone, because loading would fix its start offset.
    private CompletableFuture<Void> load(
            String groupId, List<TopicIdPartition> partitions, Map<Uuid, Map<Integer, Long>> startOffsets) {
        List<CompletableFuture<?>> loads = new ArrayList<>();
        for (TopicIdPartition partition : partitions) {
            Map<Integer, Long> ofTopic = startOffsets.get(partition.topicId());
            if (ofTopic == null) continue;
            Long startOffset = ofTopic.get(partition.partition());
            if (startOffset == null)
                loads.add(CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception()));
            else if (startOffset >= 0) loads.add(loader.load(groupId, partition).handle(DeadLetterResumption::check));
        }
        return CompletableFuture.allOf(loads.toArray(CompletableFuture[]::new));
    }

    /// A partition that has moved on is its next leader's job.
    private static boolean check(@Nullable Object loaded, @Nullable Throwable failure) {
        if (failure == null || ErrorMapping.of(failure) == Errors.NOT_LEADER_OR_FOLLOWER) return true;
        throw new CompletionException(failure);
    }
}
