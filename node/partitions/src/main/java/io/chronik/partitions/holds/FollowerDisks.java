package io.chronik.partitions.holds;

import io.chronik.log.LogStore;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.WallClock;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Pressure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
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

    /// @param yielding those that the leader was told fill this disk
    private record Followed(Map<ReadOnlyReplica, Measured> replicas, Set<ReadOnlyReplica> yielding, long atMs) {}

    private record Disk(long totalBytes, Map<TopicIdPartition, Weight> pressed, long atMs) {}

    private final Map<Integer, Followed> byLeader = new ConcurrentHashMap<>();
    private final Map<Integer, Disk> shortFollowers = new ConcurrentHashMap<>();
    private final HoldReport report;
    private final WallClock clock;
    private final Supplier<LogStore.Usage> disk;

    FollowerDisks(HoldReport report, WallClock clock, Supplier<LogStore.Usage> disk) {
        this.report = report;
        this.clock = clock;
        this.disk = disk;
    }

    /// What this node has to send now, by follower. There is nothing while nothing is held.
    public Map<Integer, Request> requests(int nodeId) {
        shortFollowers.values().removeIf(known -> !isRecent(known.atMs));
        Map<Integer, List<Range>> held = new HashMap<>();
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
            for (int follower : settledReplicas(view)) {
                if (follower == nodeId) continue;
                List<Range> ranges = held.computeIfAbsent(follower, _ -> new ArrayList<>());
                if (shortFollowers.containsKey(follower)) ranges.add(range);
            }
        }
        // A last, empty request withdraws the ranges.
        for (int follower : List.copyOf(shortFollowers.keySet())) {
            if (held.putIfAbsent(follower, List.of()) == null) shortFollowers.remove(follower);
        }
        Map<Integer, Request> requests = new HashMap<>();
        held.forEach((follower, ranges) -> requests.put(follower, new Request(nodeId, ranges)));
        return requests;
    }

    /// Runs on the follower, and may block on the disk.
    public Response respond(Request request, Function<TopicIdPartition, Optional<ReadOnlyReplica>> replicas) {
        Map<ReadOnlyReplica, Measured> measured = new HashMap<>();
        for (Range range : request.held)
            replicas.apply(range.id()).ifPresent(replica -> measured.put(replica, measure(replica.view(), range)));
        Set<ReadOnlyReplica> yielding = ConcurrentHashMap.newKeySet();
        byLeader.put(request.leaderId, new Followed(measured, yielding, clock.nowMs()));

        LogStore.Usage usage = disk.get();
        var largestFirst = new ArrayList<>(heldBytes().entrySet());
        // All followers break a tie in the same way, or each would have another partition yield.
        largestFirst.sort(Map.Entry.<ReadOnlyReplica, Long>comparingByValue()
                .reversed()
                .thenComparing(held -> held.getKey().id().topic())
                .thenComparingInt(held -> held.getKey().id().partition()));
        long totalBytes = largestFirst.stream().mapToLong(Map.Entry::getValue).sum();
        long usableBytes = usage.usableBytes();
        int count = largestFirst.size();
        List<Weight> pressed = new ArrayList<>();
        for (var held : largestFirst) {
            long weighedBytes = weigh(held.getValue(), totalBytes, count);
            Pressure pressure = Pressure.of(usage.totalBytes(), usableBytes, weighedBytes);
            if (pressure == Pressure.NONE) break;
            Measured asked = measured.get(held.getKey());
            if (asked != null) pressed.add(new Weight(asked.range, asked.sizeBytes, weighedBytes, usableBytes));
            // This one will yield, so it does not count against the smaller ones.
            if (pressure == Pressure.FULL) {
                if (asked != null) yielding.add(held.getKey());
                totalBytes -= held.getValue();
                usableBytes += held.getValue();
                count--;
            }
        }
        return new Response(usage.totalBytes(), usage.usableBytes(), pressed);
    }

    public void onResponse(int follower, Response response) {
        boolean hasRoom = Pressure.of(response.totalBytes, response.usableBytes, response.totalBytes) == Pressure.NONE;
        if (hasRoom || report.stops().isEmpty()) {
            shortFollowers.remove(follower);
            return;
        }
        Map<TopicIdPartition, Weight> pressed = new HashMap<>();
        for (Weight weight : response.pressed) pressed.put(weight.range.id(), weight);
        shortFollowers.put(follower, new Disk(response.totalBytes, pressed, clock.nowMs()));
    }

    /// The worst among the disks that `deleter` would free, if holds keep `ownBytes` from `keptOffset` on.
    Shortage shortage(ReadOnlyReplica partition, Deleter deleter, long keptOffset, long ownBytes) {
        Map<ReadOnlyReplica, Long> sizes = heldBytes();
        long freedBytes = 0;
        for (Followed followed : byLeader.values())
            for (ReadOnlyReplica replica : followed.yielding)
                freedBytes += Objects.requireNonNullElse(sizes.remove(replica), 0L);
        sizes.put(partition, ownBytes);
        long weighedBytes = weigh(
                ownBytes, sizes.values().stream().mapToLong(Long::longValue).sum(), sizes.size());
        LogStore.Usage usage = disk.get();
        Shortage worst = new Shortage(
                Pressure.of(usage.totalBytes(), usage.usableBytes() + freedBytes, weighedBytes), HoldReport.OWN_DISK);
        if (!decidesForFollowers(partition.view(), deleter)) return worst;
        for (int follower : settledReplicas(partition.view())) {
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
        return Pressure.of(known.totalBytes, weight.usableBytes + releasedBytes, weight.weighedBytes - releasedBytes);
    }

    /// A follower can drop uploaded records without any loss, so they do not count.
    private static Measured measure(PartitionView view, Range range) {
        long fromOffset = Math.max(
                range.fromOffset, view.remote().isServed() ? view.remote().endOffset() : 0);
        return new Measured(range, view.log().startOffset(), HeldBytes.local(view, fromOffset, range.endOffset));
    }

    /// What is held on this node's disk, whichever node leads it.
    private Map<ReadOnlyReplica, Long> heldBytes() {
        Map<ReadOnlyReplica, Long> sizes = new HashMap<>();
        for (HoldReport.Stop stop : report.stops()) {
            if (stop.wanted().deleter() != Deleter.STORE_RETENTION)
                sizes.merge(stop.partition(), stop.sizeBytes(), Math::max);
        }
        byLeader.values().removeIf(followed -> !isRecent(followed.atMs));
        for (Followed followed : byLeader.values()) {
            followed.replicas.forEach((replica, held) -> {
                PartitionView view = replica.view();
                if (held.sizeBytes > 0
                        && view.role() != PartitionView.Role.IDLE
                        && view.leaderEpoch() == held.range.leaderEpoch
                        && view.log().startOffset() == held.startOffset)
                    sizes.merge(replica, held.sizeBytes, Math::max);
            });
        }
        return sizes;
    }

    /// The held bytes of all replicas count against one, unless it is below their average. So large ones yield first.
    private static long weigh(long ownBytes, long totalBytes, int count) {
        return ownBytes >= totalBytes / count ? totalBytes : ownBytes;
    }

    /// A move to a full disk should stall, and cost no records.
    private static List<Integer> settledReplicas(PartitionView view) {
        return view.assignment().addingCount() > 0
                ? view.assignment().isr()
                : view.assignment().replicas();
    }

    /// Each replica compacts by itself.
    private static boolean decidesForFollowers(PartitionView view, Deleter deleter) {
        return view.leading() && (deleter == Deleter.LOCAL_RETENTION || deleter == Deleter.MIRROR_RETENTION);
    }

    private boolean isRecent(long atMs) {
        return Math.abs(clock.nowMs() - atMs) <= VALID_MS;
    }
}
