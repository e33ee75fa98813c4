package io.chronik.queues.retention;

import io.chronik.queues.deadletter.GroupPositions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Finds out what share groups read. Thread-safe.
final class DelayGroups {
    /// The partitions of one DeleteRecords request share a result.
    private static final long REUSE_NS = 250_000_000;

    private record Described(Map<String, String> headers, DelayReaders readers, long atNs) {}

    private final GroupPositions positions;
    private @Nullable Described latest;

    DelayGroups(GroupPositions positions) {
        this.positions = positions;
    }

    /// Blocks until each coordinator has responded or timed out.
    ///
    /// @param headers the name of the due time's header, by group
    synchronized DelayReaders describe(Map<String, String> headers) {
        if (latest == null || !latest.headers().equals(headers) || System.nanoTime() - latest.atNs() > REUSE_NS)
            latest = new Described(headers, ask(headers), System.nanoTime());
        return latest.readers();
    }

    /// Tests whether one of the groups reads a topic, or may do so because its coordinator is silent. Blocks.
    Predicate<Uuid> topicsOf(Collection<String> groupIds) {
        var asked = groupIds.stream().map(positions::startOffsets).toList();
        var known = asked.stream().map(CompletableFuture::join).toList();
        return topicId -> known.stream()
                .anyMatch(topics -> topics.isEmpty() || topics.get().containsKey(topicId));
    }

    private DelayReaders ask(Map<String, String> headers) {
        List<CompletableFuture<DelayReaders.Group>> groups = new ArrayList<>();
        headers.forEach((groupId, header) -> groups.add(
                positions.startOffsets(groupId).thenApply(starts -> new DelayReaders.Group(header, starts))));
        return new DelayReaders(groups.stream().map(CompletableFuture::join).toList());
    }
}
