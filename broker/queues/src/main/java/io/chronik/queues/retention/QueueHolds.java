package io.chronik.queues.retention;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.api.records.HoldSource;
import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.partitions.coordinator.Results;
import io.chronik.queues.deadletter.Turns;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.share.SharePartitionKey;

/// Finds what share groups need of a partition, from their stored state, the redrive ledger and the log. It keeps
/// nothing in memory, so any replica gets the same result at any time. Thread-safe; it has no thread of its own.
public final class QueueHolds implements HoldSource {
    public static final String NAME = "share groups";

    /// The holder of the jobs whose groups may not be here yet.
    private static final String AWAITED = "awaited groups";

    /// Each has the states of its groups in memory.
    private static final int CONCURRENT_PARTITIONS = 8;

    private static final long PREVIEW_BYTES = 1 << 20;

    private static final StateStore.Peek UNREAD = new StateStore.Peek.Found(StoredState.startingAt(0));

    /// @param firstRedriven for each dead-letter partition, the first offset that was redriven and is not
    ///     finished, or `Long.MAX_VALUE`
    /// @param readers may block on the disk
    public record Ports(
            Supplier<ClusterImage> image,
            Supplier<QueueUses> uses,
            StateStore states,
            Supplier<CompletableFuture<ToLongFunction<TopicIdPartition>>> firstRedriven,
            WallClock clock,
            Lane lane,
            Executor readers) {}

    private record Search(ReadOnlyReplica partition, Deletion wanted, long maxBytes, long nowMs) {}

    private final Ports ports;
    private final Turns searches;
    private final Turns previews;
    private final RemovedJobs removed;

    public QueueHolds(Ports ports) {
        this.ports = ports;
        this.searches = new Turns(ports.lane, CONCURRENT_PARTITIONS);
        this.previews = new Turns(ports.lane, CONCURRENT_PARTITIONS);
        this.removed = new RemovedJobs(ports.clock, ports.lane, ports.readers);
    }

    public RemovedJobs removed() {
        return removed;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CompletableFuture<List<Hold>> holds(ReadOnlyReplica partition, Deletion wanted) {
        return find(new Search(partition, wanted, Long.MAX_VALUE, ports.clock.retentionNowMs()), searches);
    }

    @Override
    public CompletableFuture<List<Hold>> preview(ReadOnlyReplica partition, Deletion wanted) {
        return find(new Search(partition, wanted, PREVIEW_BYTES, ports.clock.retentionNowMs()), previews);
    }

    @Override
    public Optional<Release> release(ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        if (resource.type() == ConfigResource.Type.TOPIC)
            return QueueUses.takesDeadLetters(before) && !QueueUses.takesDeadLetters(after)
                    ? Optional.of(new Release(
                            "its dead letters",
                            (_, _) -> CompletableFuture.completedFuture(
                                    List.of(Hold.from(HoldKind.DEAD_LETTERS, NAME, 0)))))
                    : Optional.empty();
        Set<HoldKind> ended = EndedHolds.between(before, after);
        return QueueUses.Group.of(resource.name(), before)
                .filter(_ -> !ended.isEmpty())
                .map(group -> new Release(
                        "its unfinished jobs",
                        (partition, wanted) -> previews.run(() -> released(
                                new Search(partition, wanted, PREVIEW_BYTES, ports.clock.retentionNowMs()),
                                group,
                                ended))));
    }

    /// A preview does not read far, so any unfinished job counts as a delayed one.
    private CompletableFuture<List<Hold>> released(Search search, QueueUses.Group group, Set<HoldKind> ended) {
        return peek(group, search.partition.id(), search.wanted.endOffset())
                .thenCompose(peek -> ofGroup(search, group, peek).thenApply(holds -> {
                    List<Hold> released = new ArrayList<>(holds);
                    if (!group.dueHeader().isEmpty())
                        released.add(Hold.from(
                                HoldKind.DELAYED_JOBS,
                                group.id(),
                                ruleOf(group, peek).fromOffset()));
                    released.removeIf(hold -> hold.kind() != HoldKind.UNKNOWN && !ended.contains(hold.kind()));
                    return released;
                }));
    }

    /// A leader of an earlier release would let records expire that are only in the object store.
    @Override
    public boolean needsLocalLog() {
        return !ports.uses.get().isEmpty()
                && MetadataVersions.finalized(ports.image.get()) < MetadataVersions.TIERED_QUEUES;
    }

    /// Only the leader counts, so that a removal is reported once.
    @Override
    public CompletableFuture<Runnable> beforeRemoval(ReadOnlyReplica partition, long endOffset, Cause cause) {
        List<QueueUses.Group> groups = ports.uses.get().delayGroups();
        List<String> awaitedHeaders = awaitedHeaders(partition.id());
        if ((groups.isEmpty() && awaitedHeaders.isEmpty())
                || !partition.view().leading()
                || InternalTopics.contains(partition.id().topic()))
            return HoldSource.super.beforeRemoval(partition, endOffset, cause);
        List<CompletableFuture<KeepRule.Delayed>> rules = Stream.concat(
                        groups.stream()
                                .map(group -> peek(group, partition.id(), endOffset)
                                        .exceptionally(_ -> new StateStore.Peek.StartOnly(0))
                                        .thenApply(peek -> ruleOf(group, peek))),
                        awaitedHeaders.stream()
                                .map(header -> CompletableFuture.completedFuture(
                                        unread(AWAITED, header, ports.clock.retentionNowMs(), true))))
                .toList();
        return Results.ofAll(rules).thenCompose(all -> removed.watch(partition, endOffset, cause, all));
    }

    private CompletableFuture<List<Hold>> find(Search search, Turns turns) {
        String topic = search.partition.id().topic();
        if (InternalTopics.contains(topic) || !HoldKind.DELAYED_JOBS.binds(search.wanted.deleter()))
            return NOTHING_HELD;
        // Groups, their state and their settings may not be back yet.
        if (ports.image.get().tiers().restores().isUnfinished())
            return CompletableFuture.completedFuture(List.of(Hold.unknown(NAME)));
        QueueUses uses = ports.uses.get();
        List<String> awaitedHeaders = awaitedHeaders(search.partition.id());
        if (uses.isEmpty() && awaitedHeaders.isEmpty()) return NOTHING_HELD;
        return turns.run(() -> {
            List<CompletableFuture<List<Hold>>> parts = new ArrayList<>();
            for (String header : awaitedHeaders) {
                // A group here may have finished the jobs that are due, but it can only have skipped the others.
                boolean isRead = uses.groups().stream()
                        .anyMatch(group -> group.dueHeader().equals(header));
                parts.add(whileAwaited(search, unread(AWAITED, header, search.nowMs, !isRead)));
            }
            for (QueueUses.Group group : uses.groups())
                parts.add(stored(group, search.partition.id(), search.wanted.endOffset())
                        .thenCompose(peek -> ofGroup(search, group, peek)));
            if (uses.deadLetterTopics().contains(topic)) {
                parts.add(scan(
                        search,
                        new KeepRule.RecentLetters(
                                search.wanted.agedOffset(), search.wanted.retentionMs(), search.nowMs)));
                parts.add(redrivenLetters(search, uses.delayGroups()));
            }
            return HoldSource.allOf(parts);
        });
    }

    private List<String> awaitedHeaders(TopicIdPartition id) {
        return awaited(id).map(AwaitedGroups::dueHeaders).orElse(List.of());
    }

    private static KeepRule.Delayed unread(String holder, String header, long nowMs, boolean includesDue) {
        return new KeepRule.Delayed(new StoredJobs(holder, StoredState.startingAt(0)), header, nowMs, includesDue);
    }

    private Optional<AwaitedGroups> awaited(TopicIdPartition id) {
        return GroupWaits.current(ports.image.get(), id.topicId(), ports.clock.retentionNowMs());
    }

    /// The holds of `rule` for as long as the topic awaits its groups.
    private CompletableFuture<List<Hold>> whileAwaited(Search search, KeepRule rule) {
        AwaitedGroups mark = awaited(search.partition.id()).orElse(null);
        if (mark == null) return NOTHING_HELD;
        return scan(search, rule)
                .thenApply(holds -> holds.stream()
                        .map(hold -> hold.until(Math.min(hold.untilMs(), mark.endMs())))
                        .toList());
    }

    /// A topic that awaits its groups is unread.
    private CompletableFuture<StateStore.Peek> peek(QueueUses.Group group, TopicIdPartition id, long endOffset) {
        boolean mayBeUnread = !group.dueHeader().isEmpty() && awaited(id).isPresent();
        return stored(group, id, endOffset)
                .thenApply(peek -> mayBeUnread && peek instanceof StateStore.Peek.Absent ? UNREAD : peek);
    }

    /// An added partition is unread until the group coordinator, which may be down, has created its state.
    private CompletableFuture<StateStore.Peek> stored(QueueUses.Group group, TopicIdPartition id, long endOffset) {
        if (ports.image.get().topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME).isEmpty())
            return CompletableFuture.completedFuture(new StateStore.Peek.Absent());
        return ports.states
                .peek(SharePartitionKey.getInstance(group.id(), id.topicId(), id.partition()), endOffset)
                .thenCompose(peek -> {
                    if (!(peek instanceof StateStore.Peek.Absent)
                            || id.partition() == 0
                            || group.dueHeader().isEmpty()) return CompletableFuture.completedFuture(peek);
                    return stored(group, new TopicIdPartition(id.topicId(), 0, id.topic()), 0)
                            .thenApply(first -> first instanceof StateStore.Peek.Absent ? first : UNREAD);
                });
    }

    private KeepRule.Delayed ruleOf(QueueUses.Group group, StateStore.Peek peek) {
        StoredState state = switch (peek) {
            case StateStore.Peek.Found(StoredState found) -> found;
            case StateStore.Peek.StartOnly(long startOffset) -> StoredState.startingAt(startOffset);
            case StateStore.Peek.Absent _ -> StoredState.startingAt(Long.MAX_VALUE);
        };
        StoredJobs jobs = new StoredJobs(group.id(), state);
        return new KeepRule.Delayed(jobs, group.dueHeader(), ports.clock.retentionNowMs(), true);
    }

    private CompletableFuture<List<Hold>> ofGroup(Search search, QueueUses.Group group, StateStore.Peek peek) {
        return switch (peek) {
            case StateStore.Peek.Absent _ ->
                whileAwaited(search, unread(group.id(), group.dueHeader(), search.nowMs, true));
            case StateStore.Peek.StartOnly(long startOffset) ->
                CompletableFuture.completedFuture(List.of(Hold.from(HoldKind.UNKNOWN, NAME, Math.max(0, startOffset))));
            case StateStore.Peek.Found _ -> {
                KeepRule.Delayed rule = ruleOf(group, peek);
                yield HoldSource.allOf(List.of(
                        CompletableFuture.supplyAsync(
                                () -> rule.jobs().holds(search.wanted.fromOffset(), search.nowMs), ports.readers),
                        scan(search, rule),
                        redrivenOriginals(group)));
            }
        };
    }

    private CompletableFuture<List<Hold>> redrivenLetters(Search search, List<QueueUses.Group> delayGroups) {
        return ports.firstRedriven.get().thenCompose(firsts -> {
            long fromOffset = firsts.applyAsLong(search.partition.id());
            return HoldSource.allOf(List.of(
                    CompletableFuture.completedFuture(
                            List.of(Hold.from(HoldKind.REDRIVEN_JOBS, "redrive", fromOffset))),
                    delayGroups.isEmpty()
                            ? NOTHING_HELD
                            : scan(search, new KeepRule.DelayedLetters(fromOffset, delayGroups, search.nowMs))));
        });
    }

    /// A redriven dead letter without a copy may stand for any record of its source partition.
    private CompletableFuture<List<Hold>> redrivenOriginals(QueueUses.Group group) {
        TopicImage letters = ports.image.get().topic(group.deadLetterTopic()).orElse(null);
        if (group.copiesRecords() || letters == null) return NOTHING_HELD;
        return ports.firstRedriven
                .get()
                .thenApply(firsts -> IntStream.range(0, letters.partitions().size())
                                .anyMatch(index ->
                                        firsts.applyAsLong(new TopicIdPartition(letters.id(), index, letters.name()))
                                                != Long.MAX_VALUE)
                        ? List.of(Hold.from(HoldKind.REDRIVEN_JOBS, group.id(), 0))
                        : List.of());
    }

    /// The first hold that is within its deadline, and the first before it that is not.
    private CompletableFuture<List<Hold>> scan(Search search, KeepRule rule) {
        List<Hold> found = new ArrayList<>();
        var range = new LogScan.Range(
                Math.max(search.wanted.fromOffset(), rule.fromOffset()),
                search.wanted.endOffset(),
                search.maxBytes,
                rule.dueHeaders());
        return LogScan.run(search.partition, range, ports.readers, ReadMemory.OF_PROCESS, record -> {
                    Hold hold = rule.holdOf(record).orElse(null);
                    if (hold == null) return true;
                    boolean isOverdue = hold.untilMs() < search.nowMs;
                    if (!isOverdue || found.isEmpty()) found.add(hold);
                    return isOverdue;
                })
                .thenApply(_ -> found);
    }
}
