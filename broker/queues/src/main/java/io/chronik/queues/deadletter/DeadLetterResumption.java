package io.chronik.queues.deadletter;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.queues.state.StateStore;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// Loads the share partitions of groups with a dead-letter topic on a new leader. Otherwise the dead letters that
/// its predecessor had not written would wait for the group's next fetch. Thread-safe.
public final class DeadLetterResumption {
    private static final long PAUSE_MS = 1_000;
    private static final int CONCURRENT_PARTITIONS = 32;

    /// Coordinators may be failing over too. A group that is still unknown after that resumes with its next fetch.
    private static final int MAX_ATTEMPTS = 60;

    /// Loads a share partition, or fails.
    public interface Loader {
        CompletableFuture<?> load(String groupId, TopicIdPartition partition);
    }

    private final StateStore states;
    private final Loader loader;
    private final Lane lane;
    private final Turns turns;

    public DeadLetterResumption(StateStore states, Loader loader, Lane lane) {
        this.states = states;
        this.loader = loader;
        this.lane = lane;
        this.turns = new Turns(lane, CONCURRENT_PARTITIONS);
    }

    /// @param groups those that have a dead-letter topic
    public void onLeading(TopicIdPartition partition, Set<String> groups) {
        lane.after(PAUSE_MS, () -> resume(partition, groups, 1));
    }

    /// A partition that has moved on is its next leader's job.
    private void resume(TopicIdPartition partition, Set<String> groups, int attempt) {
        var _ = turns.run(() -> CompletableFuture.allOf(
                        groups.stream().map(id -> load(id, partition)).toArray(CompletableFuture[]::new)))
                .exceptionally(failure -> {
                    if (attempt < MAX_ATTEMPTS && ErrorMapping.of(failure) != Errors.NOT_LEADER_OR_FOLLOWER)
                        lane.after(PAUSE_MS, () -> resume(partition, groups, attempt + 1));
                    return null;
                });
    }

    /// A share partition that has not started is left alone, because loading would fix its start offset.
    private CompletableFuture<?> load(String groupId, TopicIdPartition partition) {
        return states.peek(SharePartitionKey.getInstance(groupId, partition), 0).thenCompose(peek -> {
            if (peek instanceof StateStore.Peek.Found found && found.state().startOffset() >= 0)
                return loader.load(groupId, partition).thenApply(_ -> true);
            return CompletableFuture.completedFuture(false);
        });
    }
}
