package io.chronik.partitions.holds;

import io.chronik.replication.holds.Pressure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/// Chooses the holds that yield to one disk: the largest, until they free enough. Disks with the same replicas choose
/// the same ones. A choice lasts, because holds grow, and each would otherwise be overtaken before its leader's next
/// retention check. Thread-safe, without I/O.
final class HoldRanking {
    /// The files of a hold that has yielded count as free for this long, while they are being deleted.
    private static final long DELETION_MS = 10_000;
    /// Three default retention checks. After that, the others stop waiting for a chosen hold.
    private static final long PATIENCE_MS = 900_000;

    /// @param rankBytes its size as all replicas know it, which may be older than `sizeBytes`
    /// @param frees whether a retention check would free all of it
    record Held(TopicIdPartition id, long sizeBytes, long rankBytes, boolean frees) {}

    /// @param weighedBytes the held bytes of the whole disk that count against one replica
    /// @param usableBytes of the disk, once the holds before it have yielded
    record Share(Pressure pressure, long weighedBytes, long usableBytes) {}

    private record Choice(long sinceMs, long sizeBytes, long usableBytes, long atMs) {}

    private final Map<TopicIdPartition, Choice> chosen = new HashMap<>();

    /// Another disk has chosen it, so it goes first here too.
    synchronized void prefer(TopicIdPartition id, long nowMs) {
        chosen.putIfAbsent(id, new Choice(nowMs, 0, Long.MAX_VALUE, nowMs));
    }

    /// The disk has room again.
    synchronized void reset() {
        chosen.clear();
    }

    /// The replicas that are under pressure.
    synchronized Map<TopicIdPartition, Share> rank(
            Map<TopicIdPartition, Held> all, long diskBytes, long freeBytes, long nowMs) {
        long usableBytes = afterDeletions(all, freeBytes, nowMs);
        long heldBytes = all.values().stream().mapToLong(Held::sizeBytes).sum();
        long rankBytes = all.values().stream().mapToLong(Held::rankBytes).sum();
        int count = all.size();
        Map<TopicIdPartition, Share> pressed = new HashMap<>();
        // The order matters only if some are chosen.
        boolean isFull = Pressure.of(diskBytes, usableBytes, heldBytes) == Pressure.FULL;
        for (Held held : isFull ? inOrder(all.values()) : all.values()) {
            Choice before = chosen.remove(held.id);
            // Only its own bytes count against a hold below the average, or a chosen one below half of that.
            boolean isLarge = held.rankBytes * (before == null ? 1 : 2) >= rankBytes / count;
            long weighedBytes = isLarge ? heldBytes : held.sizeBytes;
            Pressure pressure = Pressure.of(diskBytes, usableBytes, weighedBytes);
            if (pressure != Pressure.NONE) pressed.put(held.id, new Share(pressure, weighedBytes, usableBytes));
            if (pressure != Pressure.FULL || !held.frees) continue;
            long sinceMs = before == null ? nowMs : before.sinceMs;
            chosen.put(held.id, new Choice(sinceMs, held.sizeBytes, freeBytes, nowMs));
            if (Math.abs(nowMs - sinceMs) <= PATIENCE_MS) {
                heldBytes -= held.sizeBytes;
                usableBytes += held.sizeBytes;
            }
            rankBytes -= held.rankBytes;
            count--;
        }
        return pressed;
    }

    /// It starts from the free bytes before the deletions, so those that are done do not count twice.
    private long afterDeletions(Map<TopicIdPartition, Held> all, long freeBytes, long nowMs) {
        chosen.entrySet()
                .removeIf(one -> !all.containsKey(one.getKey()) && Math.abs(nowMs - one.getValue().atMs) > DELETION_MS);
        long beforeBytes = freeBytes;
        long deletedBytes = 0;
        for (var one : chosen.entrySet()) {
            if (all.containsKey(one.getKey())) continue;
            beforeBytes = Math.min(beforeBytes, one.getValue().usableBytes);
            deletedBytes += one.getValue().sizeBytes;
        }
        return Math.max(freeBytes, beforeBytes + deletedBytes);
    }

    private List<Held> inOrder(Collection<Held> all) {
        List<Held> ordered = new ArrayList<>(all);
        ordered.sort(Comparator.comparing((Held held) -> chosen.containsKey(held.id))
                .thenComparingLong(Held::rankBytes)
                .reversed()
                .thenComparing(held -> held.id.topic())
                .thenComparingInt(held -> held.id.partition()));
        return ordered;
    }
}
