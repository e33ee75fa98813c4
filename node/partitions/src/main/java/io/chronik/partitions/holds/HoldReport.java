package io.chronik.partitions.holds;

import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Clearance;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import java.time.Instant;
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

    /// A hold outlasts retention by far if it does so by this time, and by `retention.ms`.
    private static final long FAR_MS = 7 * 24 * 3_600_000L;

    /// Records that arrive with old timestamps are overdue at once, so their holders get this long.
    private static final long OVERDUE_PATIENCE_MS = 3_600_000;

    static final String OWN_DISK = "the disk";

    /// The latest decision for one deleter of a replica.
    ///
    /// @param sizeBytes what the deleter has had to leave
    /// @param overdueMs how long ago the oldest local segment of that has expired, or 0
    /// @param stall has been the same since `sinceMs`
    public record Stop(
            ReadOnlyReplica partition,
            int leaderEpoch,
            Deletion wanted,
            Clearance clearance,
            long sizeBytes,
            long overdueMs,
            Stall stall,
            long sinceMs) {}

    /// The lowest held offset, and why it is held. A change of either counts as progress.
    public record Stall(long offset, Set<HoldKind> kinds) {}

    private record Key(ReadOnlyReplica partition, Deleter deleter) {}

    private record Seen(Stop stop, Map<Hold, Long> firstSeenMs, long heldSinceMs, long atMs) {}

    private record Yield(long count, String finding, long atMs) {}

    private final Map<Key, Seen> stops = new LinkedHashMap<>();
    private final Map<HoldKind, Yield> yields = new EnumMap<>(HoldKind.class);

    synchronized long stalledSinceMs(ReadOnlyReplica partition, Deleter deleter, Stall stall, long nowMs) {
        Seen last = stops.get(new Key(partition, deleter));
        return last != null && last.stop.stall.equals(stall) ? last.stop.sinceMs : nowMs;
    }

    /// The time since which each of `holds` has been the same. A young hold does not inherit the wait of a lower one.
    synchronized Map<Hold, Long> firstSeenMs(ReadOnlyReplica partition, Deleter deleter, List<Hold> holds, long nowMs) {
        Seen last = stops.get(new Key(partition, deleter));
        Map<Hold, Long> times = new HashMap<>();
        for (Hold hold : holds) times.put(hold, last == null ? nowMs : last.firstSeenMs.getOrDefault(hold, nowMs));
        return times;
    }

    synchronized long heldBytes(ReadOnlyReplica partition, Deleter deleter) {
        Seen last = stops.get(new Key(partition, deleter));
        return last == null ? 0 : last.stop.sizeBytes;
    }

    /// The deleter has nothing to delete, or nothing of it is held.
    public synchronized void onUnheld(ReadOnlyReplica partition, Deleter deleter) {
        if (!stops.isEmpty()) stops.remove(new Key(partition, deleter));
    }

    synchronized void onDecided(Stop stop, Map<Hold, Long> firstSeenMs, String disk, long nowMs) {
        Key key = new Key(stop.partition, stop.wanted.deleter());
        Seen before = stops.get(key);
        stops.put(key, new Seen(stop, firstSeenMs, before == null ? nowMs : before.heldSinceMs, nowMs));
        for (Hold hold : stop.clearance.yielded()) {
            if (before == null || !before.stop.clearance.yielded().contains(hold))
                onYielded(stop.partition.id().topicPartition().toString(), stop.wanted.deleter(), hold, disk, nowMs);
        }
    }

    /// `subject` is the partition or topic that loses records.
    public synchronized void onYielded(String subject, Deleter deleter, Hold hold, long nowMs) {
        onYielded(subject, deleter, hold, OWN_DISK, nowMs);
    }

    private void onYielded(String subject, Deleter deleter, Hold hold, String disk, long nowMs) {
        boolean isLate = nowMs > hold.untilMs();
        String finding = "the hold on " + subject + " for " + nameOf(hold) + " has yielded to " + deleter.text()
                + (isLate ? " at its time limit" : " because " + disk + " is nearly full")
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

    /// The findings, at most two for each kind of hold. One that has yielded is reported for a day.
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
        return isOversized(stop) || kind == HoldKind.UNKNOWN || outlastsRetention(seen);
    }

    private static boolean isOversized(Stop stop) {
        return stop.wanted.deleter() != Deleter.COMPACTION && stop.clearance.endOffset() < stop.wanted.agedOffset();
    }

    /// Whether it has done so by far, or will by its deadline.
    private static boolean outlastsRetention(Seen seen) {
        Stop stop = seen.stop;
        Hold hold = stop.clearance.holding().getFirst();
        // Their retention counts from the failure, and not from their timestamps.
        if (hold.kind() == HoldKind.DEAD_LETTERS) return false;
        long farMs = Math.max(FAR_MS, stop.wanted.retentionMs());
        return (hold.untilMs() != Hold.NO_DEADLINE && hold.untilMs() - seen.atMs > farMs)
                || seen.atMs - stop.sinceMs > farMs
                || (stop.overdueMs > farMs && seen.atMs - seen.heldSinceMs >= OVERDUE_PATIENCE_MS);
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
        if (!isOversized(first)) {
            return subject + " kept from " + first.wanted.deleter().text()
                    + " for more than a week, because records from offset "
                    + first.clearance.endOffset() + " on are held for " + nameOf(hold)
                    + (hold.untilMs() == Hold.NO_DEADLINE ? "" : " until " + Instant.ofEpochMilli(hold.untilMs()))
                    + ": check the holder, raise retention.ms, or delete the records with chronik topic trim";
        }
        return subject + " above retention.bytes, because records are held for " + nameOf(hold)
                + ": watch the disk, or delete the records with chronik topic trim";
    }

    private static String nameOf(Hold hold) {
        return hold.kind().text() + " (" + holderOf(hold) + ")";
    }

    private static String holderOf(Hold hold) {
        return hold.holder().replaceAll("\\p{Cntrl}", "?");
    }
}
