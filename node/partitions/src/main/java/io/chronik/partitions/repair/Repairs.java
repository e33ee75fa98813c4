package io.chronik.partitions.repair;

import io.chronik.base.Backoff;
import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.ReplicaRepair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the repairs of this node's replicas. A replica gets a [RepairRound] as soon as damage is found in it,
/// and further ones, ever less often, while some is left. Without damage nothing runs. Its state belongs to its
/// lane, and the public methods may be called on any thread.
public final class Repairs {
    private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

    /// More would leave consumers no disk reader.
    private static final Cap MAX_RUNNING = Cap.of("repair.running", 2, 1);

    /// The first pause between rounds is the timeout divided by this.
    private static final int FIRST_PAUSE_DIVISOR = 32;

    /// Without an intact copy, the pause grows to this many timeouts.
    private static final int LONGEST_PAUSE_FACTOR = 10;

    /// The object store has been asked several times after this many timeouts.
    private static final int LASTING_FACTOR = 2;

    /// A replica resigns at most once in this many timeouts, because the others may be no better off.
    private static final int RESIGN_PAUSE_FACTOR = 20;

    /// `diskReaders` may block. `timeoutMs` is for one request to a replica or to the object store, and is
    /// also how long a leader keeps its clients waiting for a repair.
    public record Context(
            int nodeId,
            PartitionRegistry registry,
            Supplier<ClusterImage> image,
            PeerNetwork peers,
            Lane lane,
            Executor diskReaders,
            int timeoutMs) {
        PartitionImage stateOf(TopicIdPartition id) {
            return image.get()
                    .topic(id.topicId())
                    .orElseThrow(Errors.UNKNOWN_TOPIC_ID::exception)
                    .partitions()
                    .get(id.partition());
        }

        /// Completes with whether `work` has ended in time.
        CompletableFuture<Boolean> withinTimeout(CompletableFuture<?> work) {
            CompletableFuture<Boolean> ended = work.handle((_, _) -> true);
            lane.after(timeoutMs, () -> ended.complete(false));
            return ended;
        }
    }

    private record SkipRequest(RepairRound.Skip offsets, CompletableFuture<Long> skipped) {}

    /// A replica that has damage, or whose checkpoints are to be checked.
    private static final class Entry {
        final ReplicaRepair partition;
        final long sinceMs;

        /// Bounded by the operator's requests in flight.
        final Queue<SkipRequest> skips = new ArrayDeque<>();

        List<DamagedRange> counted = List.of();
        long pauseMs;
        boolean watched;
        Lane.Timer retry = () -> {};

        Entry(ReplicaRepair partition, long sinceMs) {
            this.partition = partition;
            this.sinceMs = sinceMs;
        }
    }

    private final Context context;
    private final Map<ReplicaRepair, Entry> entries = new HashMap<>();
    private final Set<Entry> due = new LinkedHashSet<>();
    private final Set<TopicIdPartition> running = new HashSet<>();
    private final Set<TopicIdPartition> resigned = new HashSet<>();
    private final AtomicLong foundCount = new AtomicLong();
    private final AtomicLong repairedCount = new AtomicLong();
    private final AtomicLong transferredBytes = new AtomicLong();

    private Repairs(Context context) {
        this.context = context;
    }

    /// Call it before the registry opens a replica.
    public static Repairs start(Context context) {
        Repairs repairs = new Repairs(context);
        context.registry
                .lifecycle()
                .repairWith(partition -> context.lane.after(0, () -> repairs.onDue(repairs.entryOf(partition))));
        return repairs;
    }

    /// Handles other replicas' requests for ranges.
    public RangeHandler handler() {
        return new RangeHandler(context.nodeId, context.registry, context.image, context.diskReaders);
    }

    public RepairStatus status() {
        List<RepairStatus.Range> ranges = new ArrayList<>();
        for (ReadOnlyReplica partition : context.registry.allReadOnly()) {
            LogView log = partition.view().log();
            for (DamagedRange range : log.damage()) {
                ranges.add(new RepairStatus.Range(
                        partition.id(),
                        Math.max(log.startOffset(), range.fromOffset()),
                        range.toOffset(),
                        !log.awaitsRepair(range)));
            }
        }
        return new RepairStatus(ranges, foundCount.get(), repairedCount.get(), transferredBytes.get());
    }

    /// Gives up the records in [fromOffset, toOffset) that are damaged in the local replica and that no reachable
    /// source has. Completes with the number of those offsets.
    public CompletableFuture<Long> skip(TopicIdPartition id, long fromOffset, long toOffset, boolean force) {
        ReplicaRepair partition = context.registry.repair(id).orElse(null);
        if (partition == null) return CompletableFuture.failedFuture(Errors.REPLICA_NOT_AVAILABLE.exception());
        SkipRequest request =
                new SkipRequest(new RepairRound.Skip(fromOffset, toOffset, force), new CompletableFuture<>());
        context.lane.execute(() -> {
            Entry entry = entryOf(partition);
            entry.skips.add(request);
            onDue(entry);
        });
        return request.skipped;
    }

    /// Replaces a replica that a scrub has outvoted. It counts as one range.
    public void copyOutvoted(ReadOnlyReplica partition) {
        foundCount.incrementAndGet();
        repairedCount.incrementAndGet();
        context.registry.lost().copyOutvoted(partition);
    }

    private Entry entryOf(ReplicaRepair partition) {
        return entries.computeIfAbsent(partition, _ -> new Entry(partition, context.lane.nowMs()));
    }

    private void onDue(Entry entry) {
        count(entry);
        watch(entry);
        due.add(entry);
        startRounds();
    }

    /// A leader whose repair takes long lets another ISR member lead, and goes on as a follower.
    private void watch(Entry entry) {
        LogView log = entry.partition.view().log();
        List<DamagedRange> awaited =
                entry.counted.stream().filter(log::awaitsRepair).toList();
        if (entry.watched || awaited.isEmpty()) return;
        entry.watched = true;
        context.lane.after(context.timeoutMs, () -> {
            entry.watched = false;
            if (!entry.equals(entries.get(entry.partition))) return;
            if (apartFrom(log.damage().stream().filter(log::awaitsRepair).toList(), awaited)
                            .size()
                    < awaited.size()) resign(entry.partition);
            watch(entry);
        });
    }

    private void resign(ReplicaRepair partition) {
        PartitionView view = partition.view();
        if (!view.leading() || view.assignment().isr().size() < 2 || !resigned.add(partition.id())) return;
        context.lane.after((long) RESIGN_PAUSE_FACTOR * context.timeoutMs, () -> resigned.remove(partition.id()));
        context.registry.lost().resign(partition.readOnly());
    }

    private void startRounds() {
        for (var waiting = due.iterator(); waiting.hasNext() && !MAX_RUNNING.isReachedBy(running.size()); ) {
            Entry entry = waiting.next();
            if (!running.add(entry.partition.id())) continue;
            waiting.remove();
            entry.retry.cancel();
            SkipRequest skip = entry.skips.poll();
            boolean isLasting = context.lane.nowMs() - entry.sinceMs >= (long) LASTING_FACTOR * context.timeoutMs;
            RepairRound round = new RepairRound(
                    context,
                    entry.partition,
                    skip == null ? RepairRound.Skip.NONE : skip.offsets,
                    isLasting,
                    transferredBytes);
            var _ = round.run()
                    .whenCompleteAsync(
                            (_, failure) -> {
                                if (failure != null) RepairRound.logFailure(entry.partition, failure);
                                onEnded(entry, round);
                                if (skip != null && failure != null) skip.skipped.completeExceptionally(failure);
                                else if (skip != null) skip.skipped.complete(round.skippedCount());
                            },
                            context.lane::execute);
        }
    }

    private void onEnded(Entry entry, RepairRound round) {
        running.remove(entry.partition.id());
        count(entry);
        if (!entry.skips.isEmpty()) due.add(entry);
        if (round.madeProgress()) entry.pauseMs = 0;
        if (!round.isClosed() && !entry.counted.isEmpty()) retryLater(entry);
        else if (!due.contains(entry)) entries.remove(entry.partition);
        startRounds();
    }

    private void retryLater(Entry entry) {
        boolean hopeful = entry.counted.stream().anyMatch(entry.partition.view().log()::awaitsRepair);
        long longestMs = hopeful ? context.timeoutMs / 2 : (long) LONGEST_PAUSE_FACTOR * context.timeoutMs;
        entry.pauseMs = new Backoff(context.timeoutMs / FIRST_PAUSE_DIVISOR, longestMs).after(entry.pauseMs);
        entry.retry = context.lane.after(entry.pauseMs, () -> onDue(entryOf(entry.partition)));
    }

    private void count(Entry entry) {
        List<DamagedRange> now = entry.partition.view().log().damage();
        for (DamagedRange range : apartFrom(entry.counted, now)) {
            foundCount.incrementAndGet();
            LOG.atWarn()
                    .addKeyValue("partition", entry.partition.id())
                    .addKeyValue("fromOffset", range.fromOffset())
                    .addKeyValue("toOffset", range.toOffset())
                    .log(
                            "this replica's records are missing or damaged; they are copied again if there is an intact copy");
        }
        repairedCount.addAndGet(apartFrom(now, entry.counted).size());
        entry.counted = now;
    }

    private static List<DamagedRange> apartFrom(List<DamagedRange> others, List<DamagedRange> ranges) {
        return ranges.stream()
                .filter(range -> others.stream()
                        .noneMatch(other -> other.equals(range)
                                || other.contains(range.fromOffset())
                                || range.contains(other.fromOffset())))
                .toList();
    }
}
