package io.chronik.partitions.holds;

import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.partitions.holds.HoldRanking.Held;
import io.chronik.partitions.holds.HoldRanking.Share;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Pressure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Lets holds yield to the disks of followers. Only a leader knows what retention has had to leave, and only a
/// follower knows how much of that is on its disk. So a leader sends the held ranges to each follower that is short of
/// space, which measures them. A follower that does not respond exerts no pressure. Thread-safe.
public final class FollowerDisks {
    /// An older request or response is ignored.
    private static final long VALID_MS = 30_000;

    public record Range(Uuid topicId, String topic, int partition, int leaderEpoch, long fromOffset, long endOffset) {
        TopicIdPartition id() {
            return new TopicIdPartition(topicId, partition, topic);
        }
    }

    /// Replaces the leader's previous request.
    public record Request(int leaderId, List<Range> held) {}

    /// @param weighedBytes the held bytes of the whole disk that count against the range
    /// @param usableBytes of the disk, once the larger holds have yielded
    public record Weight(Range range, long sizeBytes, long weighedBytes, long usableBytes) {}

    public record Response(long totalBytes, long usableBytes, List<Weight> pressed) {}

    /// @param disk its name in a message
    record Shortage(Pressure pressure, String disk) {}

    private record Measured(Range range, long startOffset, long sizeBytes) {}

    private record Followed(Map<ReadOnlyReplica, Measured> replicas, long atMs) {}

    /// @param releasedBytes by the holders on this node, since the response
    private record Disk(long totalBytes, Map<TopicIdPartition, Weight> pressed, AtomicLong releasedBytes, long atMs) {}

    private record Watched(Optional<DiskSpace.Usage> usage, long askedMs) {}

    private final Map<Integer, Followed> byLeader = new ConcurrentHashMap<>();
    private final Map<Integer, Disk> shortFollowers = new ConcurrentHashMap<>();
    private final Map<Integer, Watched> watched = new ConcurrentHashMap<>();
    private final HoldRanking ranking = new HoldRanking();
    private final HoldReport report;
    private final WallClock clock;
    private final DiskSpace space;

    /// The sizes of the ranges in the last requests.
    private volatile Map<TopicIdPartition, Long> sentBytes = Map.of();

    FollowerDisks(HoldReport report, WallClock clock, DiskSpace space) {
        this.report = report;
        this.clock = clock;
        this.space = space;
    }

    /// The last report on that node's disk. The node is asked for as long as this is called.
    public Optional<DiskSpace.Usage> usageOf(int follower) {
        return watched.compute(
                        follower, (_, was) -> new Watched(was == null ? Optional.empty() : was.usage, clock.nowMs()))
                .usage;
    }

    /// What this node has to send now, by follower. There is nothing while nothing is held or watched.
    public Map<Integer, Request> requests(int nodeId) {
        byLeader.values().removeIf(followed -> !isRecent(followed.atMs));
        shortFollowers.values().removeIf(known -> !isRecent(known.atMs));
        Map<Integer, List<Range>> held = new HashMap<>();
        Map<TopicIdPartition, Long> sent = new HashMap<>();
        for (HoldReport.Stop stop : report.stops()) {
            PartitionView view = stop.partition().view();
            if (!decidesForFollowers(view, stop.wanted().deleter())) continue;
            TopicIdPartition id = stop.partition().id();
            Range range = new Range(
                    id.topicId(),
                    id.topic(),
                    id.partition(),
                    stop.leaderEpoch(),
                    stop.clearance().endOffset(),
                    stop.wanted().endOffset());
            for (int follower : settledReplicas(view.assignment())) {
                if (follower == nodeId) continue;
                List<Range> ranges = held.computeIfAbsent(follower, _ -> new ArrayList<>());
                if (!shortFollowers.containsKey(follower)) continue;
                ranges.add(range);
                sent.put(id, stop.sizeBytes());
            }
        }
        sentBytes = sent;
        // A last, empty request withdraws the ranges.
        for (int follower : List.copyOf(shortFollowers.keySet())) {
            if (held.putIfAbsent(follower, List.of()) == null) shortFollowers.remove(follower);
        }
        watched.values().removeIf(each -> !isRecent(each.askedMs));
        for (int follower : watched.keySet()) held.putIfAbsent(follower, List.of());
        Map<Integer, Request> requests = new HashMap<>();
        held.forEach((follower, ranges) -> requests.put(follower, new Request(nodeId, ranges)));
        return requests;
    }

    /// Runs on the follower, and may block on the disk.
    public Response respond(Request request, Function<TopicIdPartition, Optional<ReadOnlyReplica>> replicas) {
        Map<ReadOnlyReplica, Measured> measured = new HashMap<>();
        for (Range range : request.held)
            replicas.apply(range.id()).ifPresent(replica -> measured.put(replica, measure(replica.view(), range)));
        byLeader.put(request.leaderId, new Followed(measured, clock.nowMs()));
        DiskSpace.Usage usage = space.expectedUsage();
        Map<TopicIdPartition, Share> shares = rank(usage, Map.of());
        List<Weight> pressed = new ArrayList<>();
        measured.forEach((replica, asked) -> {
            Share share = shares.get(replica.id());
            if (share != null)
                pressed.add(new Weight(asked.range, asked.sizeBytes, share.weighedBytes(), share.usableBytes()));
        });
        return new Response(usage.totalBytes(), usage.usableBytes(), pressed);
    }

    public void onResponse(int follower, Response response) {
        var usage = new DiskSpace.Usage(response.usableBytes, response.totalBytes);
        watched.computeIfPresent(follower, (_, was) -> new Watched(Optional.of(usage), was.askedMs));
        if (hasRoom(response.totalBytes, response.usableBytes) || report.stops().isEmpty()) {
            shortFollowers.remove(follower);
            return;
        }
        Map<TopicIdPartition, Weight> pressed = new HashMap<>();
        for (Weight weight : response.pressed) {
            pressed.put(weight.range.id(), weight);
            if (Pressure.of(response.totalBytes, weight.usableBytes, weight.weighedBytes) == Pressure.FULL)
                ranking.prefer(weight.range.id(), clock.nowMs());
        }
        shortFollowers.put(follower, new Disk(response.totalBytes, pressed, new AtomicLong(), clock.nowMs()));
    }

    /// Call it before the report learns that holders need only `neededBytes`, whether or not they will yield.
    void onNeeded(ReadOnlyReplica partition, Deleter deleter, long neededBytes) {
        if (shortFollowers.isEmpty() || !decidesForFollowers(partition.view(), deleter)) return;
        long releasedBytes = Math.max(0, report.heldBytes(partition, deleter) - neededBytes);
        for (int follower : settledReplicas(partition.view().assignment())) {
            Disk known = shortFollowers.get(follower);
            if (known != null) known.releasedBytes.addAndGet(releasedBytes);
        }
    }

    /// The worst among the disks that `deleter` would free, if holds keep `ownBytes` from `keptOffset` on.
    Shortage shortage(ReadOnlyReplica partition, Deleter deleter, long keptOffset, long ownBytes) {
        Held own = own(partition, deleter, ownBytes);
        Share share = rank(space.expectedUsage(), Map.of(own.id(), own)).get(own.id());
        Shortage worst = new Shortage(share == null ? Pressure.NONE : share.pressure(), HoldReport.OWN_DISK);
        if (!decidesForFollowers(partition.view(), deleter)) return worst;
        for (int follower : settledReplicas(partition.view().assignment())) {
            Pressure pressure = pressureOf(follower, partition, keptOffset);
            if (pressure.compareTo(worst.pressure) > 0) worst = new Shortage(pressure, "the disk of node " + follower);
        }
        return worst;
    }

    /// The follower has measured what was held at the previous check. What has been released since does not count.
    private Pressure pressureOf(int follower, ReadOnlyReplica partition, long keptOffset) {
        Disk known = shortFollowers.get(follower);
        if (known == null || !isRecent(known.atMs)) return Pressure.NONE;
        Weight weight = known.pressed.get(partition.id());
        PartitionView view = partition.view();
        if (weight == null
                || weight.range.leaderEpoch != view.leaderEpoch()
                || view.startOffset() > weight.range.fromOffset) return Pressure.NONE;
        long releasedBytes = HeldBytes.local(view, weight.range.fromOffset, keptOffset);
        if (2 * releasedBytes >= weight.sizeBytes) return Pressure.NONE;
        releasedBytes += known.releasedBytes.get();
        return Pressure.of(known.totalBytes, weight.usableBytes + releasedBytes, weight.weighedBytes - releasedBytes);
    }

    /// A follower can drop uploaded records without any loss, so they do not count.
    private static Measured measure(PartitionView view, Range range) {
        long fromOffset = Math.max(
                range.fromOffset, view.remote().isServed() ? view.remote().endOffset() : 0);
        return new Measured(range, view.log().startOffset(), HeldBytes.local(view, fromOffset, range.endOffset));
    }

    long heldBytes() {
        return heldHere().values().stream().mapToLong(Held::sizeBytes).sum();
    }

    /// What is held on this node's disk, whichever node leads it.
    private Map<TopicIdPartition, Held> heldHere() {
        Map<TopicIdPartition, Held> all = new HashMap<>();
        for (HoldReport.Stop stop : report.stops()) {
            if (stop.wanted().deleter() != Deleter.STORE_RETENTION)
                keepLarger(all, own(stop.partition(), stop.wanted().deleter(), stop.sizeBytes()));
        }
        for (Followed followed : byLeader.values()) {
            if (!isRecent(followed.atMs)) continue;
            followed.replicas.forEach((replica, held) -> {
                PartitionView view = replica.view();
                if (held.sizeBytes > 0
                        && view.role() != PartitionView.Role.IDLE
                        && view.leaderEpoch() == held.range.leaderEpoch
                        && view.log().startOffset() == held.startOffset)
                    keepLarger(all, new Held(replica.id(), held.sizeBytes, held.sizeBytes, true));
            });
        }
        return all;
    }

    private Held own(ReadOnlyReplica partition, Deleter deleter, long sizeBytes) {
        long rankBytes = Math.min(sizeBytes, sentBytes.getOrDefault(partition.id(), sizeBytes));
        return new Held(partition.id(), sizeBytes, rankBytes, decidesForFollowers(partition.view(), deleter));
    }

    private static void keepLarger(Map<TopicIdPartition, Held> all, Held held) {
        all.merge(held.id(), held, (one, other) -> one.sizeBytes() >= other.sizeBytes() ? one : other);
    }

    /// It visits all holds, but only while the disk is short and all that yields before them has.
    /// `newer` replaces what the report has.
    private Map<TopicIdPartition, Share> rank(DiskSpace.Usage usage, Map<TopicIdPartition, Held> newer) {
        if (hasRoom(usage.totalBytes(), usage.usableBytes())) {
            ranking.reset();
            return Map.of();
        }
        if (!space.relief().hasReached(SpaceUse.HELD)) return Map.of();
        Map<TopicIdPartition, Held> all = heldHere();
        all.putAll(newer);
        // An earlier kind may have finished yielding since `usage` was read.
        long freeBytes = Math.max(usage.usableBytes(), space.expectedUsage().usableBytes());
        return ranking.rank(all, usage.totalBytes(), freeBytes, clock.nowMs());
    }

    private static boolean hasRoom(long totalBytes, long usableBytes) {
        return Pressure.of(totalBytes, usableBytes, totalBytes) == Pressure.NONE;
    }

    /// A move to a full disk should stall, and cost no records.
    static List<Integer> settledReplicas(Assignment assignment) {
        return assignment.addingCount() > 0 ? assignment.isr() : assignment.replicas();
    }

    /// Each replica compacts by itself.
    private static boolean decidesForFollowers(PartitionView view, Deleter deleter) {
        return view.leading() && (deleter == Deleter.LOCAL_RETENTION || deleter == Deleter.MIRROR_RETENTION);
    }

    private boolean isRecent(long atMs) {
        return Math.abs(clock.nowMs() - atMs) <= VALID_MS;
    }
}
