package io.chronik.partitions.holds;

import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Clearance;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where holds have stopped this node's deleters, and which holds have yielded. Thread-safe.
public final class HoldReport {
    private static final Logger LOG = LoggerFactory.getLogger(HoldReport.class);
    private static final long YIELD_FINDING_MS = 24 * 3_600_000L;

    /// Coordinators load, uploads end and queries finish within this time.
    private static final long PASSING_MS = 60_000;

    /// The latest decision for one deleter of a replica.
    ///
    /// @param sizeBytes what the deleter has had to leave
    /// @param stall has been the same since `sinceMs`
    public record Stop(
            ReadOnlyReplica partition,
            int leaderEpoch,
            Deletion wanted,
            Clearance clearance,
            long sizeBytes,
            Stall stall,
            long sinceMs) {}

    /// The lowest held offset, and why it is held. A change of either counts as progress.
    public record Stall(long offset, Set<HoldKind> kinds) {}

    private record Key(ReadOnlyReplica partition, Deleter deleter) {}

    private record Seen(Stop stop, Map<Hold, Long> firstSeenMs, long atMs) {}

    private record Yield(long count, String finding, long atMs) {}

    private final Map<Key, Seen> stops = new LinkedHashMap<>();
    private final Map<HoldKind, Yield> yields = new EnumMap<>(HoldKind.class);

    synchronized long stalledSinceMs(ReadOnlyReplica partition, Deleter deleter, Stall stall, long nowMs) {
        Seen last = stops.get(new Key(partition, deleter));
        return last != null && last.stop.stall.equals(stall) ? last.stop.sinceMs : nowMs;
    }

    /// Since when each of `holds` has been the same. A young hold does not inherit the wait of a lower one.
    synchronized Map<Hold, Long> firstSeenMs(ReadOnlyReplica partition, Deleter deleter, List<Hold> holds, long nowMs) {
        Seen last = stops.get(new Key(partition, deleter));
        Map<Hold, Long> times = new HashMap<>();
        for (Hold hold : holds) times.put(hold, last == null ? nowMs : last.firstSeenMs.getOrDefault(hold, nowMs));
        return times;
    }

    /// The held bytes that count against a replica which holds `ownBytes` on the disk: those of all replicas,
    /// unless it is below their average. So the large ones yield first.
    synchronized long weighedBytes(ReadOnlyReplica partition, long ownBytes) {
        Map<ReadOnlyReplica, Long> sizes = new HashMap<>();
        for (Stop stop : stops()) {
            if (stop.wanted.deleter() != Deleter.STORE_RETENTION)
                sizes.merge(stop.partition, stop.sizeBytes, Math::max);
        }
        sizes.put(partition, ownBytes);
        long totalBytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        return ownBytes >= totalBytes / sizes.size() ? totalBytes : ownBytes;
    }

    /// The deleter has nothing to delete, or nothing of it is held.
    public synchronized void onUnheld(ReadOnlyReplica partition, Deleter deleter) {
        if (!stops.isEmpty()) stops.remove(new Key(partition, deleter));
    }

    synchronized void onDecided(Stop stop, Map<Hold, Long> firstSeenMs, long nowMs) {
        Seen before = stops.put(new Key(stop.partition, stop.wanted.deleter()), new Seen(stop, firstSeenMs, nowMs));
        for (Hold hold : stop.clearance.yielded()) {
            if (before == null || !before.stop.clearance.yielded().contains(hold))
                onYielded(stop.partition.id().topicPartition().toString(), stop.wanted.deleter(), hold, nowMs);
        }
    }

    /// `subject` is the partition or topic that loses records.
    public synchronized void onYielded(String subject, Deleter deleter, Hold hold, long nowMs) {
        boolean isLate = nowMs > hold.untilMs();
        String finding = "the hold on " + subject + " for " + nameOf(hold) + " has yielded to " + deleter.text()
                + (isLate ? " at its time limit" : " because the disk is nearly full")
                + ", so records from offset " + hold.fromOffset() + " on may be deleted: "
                + (isLate ? "check why the holder makes no progress" : "add disk space")
                + ", and produce them again if needed";
        yields.put(hold.kind(), new Yield(yieldedCount(hold.kind()) + 1, finding, nowMs));
        LOG.atWarn()
                .addKeyValue("partition", subject)
                .addKeyValue("kind", hold.kind().label())
                .addKeyValue("holder", hold.holder())
                .addKeyValue("offset", hold.fromOffset())
                .addKeyValue("reason", isLate ? "time" : "disk")
                .log("a hold has yielded; its records may be deleted");
    }

    public synchronized long yieldedCount(HoldKind kind) {
        Yield last = yields.get(kind);
        return last == null ? 0 : last.count;
    }

    /// The deleters that are held now.
    public synchronized List<Stop> stops() {
        return current().map(Seen::stop).toList();
    }

    private Stream<Seen> current() {
        stops.values().removeIf(seen -> {
            PartitionView view = seen.stop.partition.view();
            return view.role() == PartitionView.Role.IDLE
                    || view.leaderEpoch() != seen.stop.leaderEpoch
                    || view.startOffset() >= seen.stop.wanted.endOffset();
        });
        return stops.values().stream().filter(seen -> !seen.stop.clearance.isComplete());
    }

    /// At most two for each kind of hold. One that has yielded is reported for a day.
    public synchronized List<String> findings(long nowMs) {
        List<String> findings = new ArrayList<>();
        for (Yield last : yields.values()) if (nowMs - last.atMs <= YIELD_FINDING_MS) findings.add(last.finding);
        Map<HoldKind, List<Stop>> byKind = new EnumMap<>(HoldKind.class);
        current()
                .filter(HoldReport::needsAttention)
                .forEach(seen -> byKind.computeIfAbsent(
                                seen.stop.clearance.holding().getFirst().kind(), _ -> new ArrayList<>())
                        .add(seen.stop));
        byKind.values().forEach(held -> findings.add(finding(held)));
        return findings;
    }

    private static boolean needsAttention(Seen seen) {
        Stop stop = seen.stop;
        HoldKind kind = stop.clearance.holding().getFirst().kind();
        boolean mayPass = kind == HoldKind.UNKNOWN
                || kind == HoldKind.PENDING_UPLOAD
                || kind == HoldKind.QUERY
                || kind == HoldKind.ICEBERG_TABLE;
        if (!stop.partition.view().leading() || (mayPass && seen.atMs - stop.sinceMs < PASSING_MS)) return false;
        boolean isOversized =
                stop.wanted.deleter() != Deleter.COMPACTION && stop.clearance.endOffset() < stop.wanted.agedOffset();
        return isOversized || kind == HoldKind.UNKNOWN;
    }

    private static String finding(List<Stop> held) {
        Stop first = held.getFirst();
        Hold hold = first.clearance.holding().getFirst();
        boolean isAlone = held.stream().allMatch(stop -> stop.partition.equals(first.partition));
        String subject = first.partition.id().topicPartition() + (isAlone ? " is" : " and other partitions are");
        if (hold.kind() == HoldKind.UNKNOWN) {
            return subject + " kept from " + first.wanted.deleter().text() + ", because it is unknown which records "
                    + holderOf(hold)
                    + " still need: check the leaders of the internal topics, the object store and the disk";
        }
        return subject + " above retention.bytes, because records are held for " + nameOf(hold)
                + ": watch the disk, or delete the records with kafka-delete-records";
    }

    private static String nameOf(Hold hold) {
        return hold.kind().text() + " (" + holderOf(hold) + ")";
    }

    private static String holderOf(Hold hold) {
        return hold.holder().replaceAll("\\p{Cntrl}", "?");
    }
}
