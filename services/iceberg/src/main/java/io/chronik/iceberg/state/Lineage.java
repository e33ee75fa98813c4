package io.chronik.iceberg.state;

import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// The log that a table's positions refer to, and those that it has read before. Any of them can be restored.
///
/// @param restoredMs the restore that the log began with
/// @param earlier by partition, under the id of a cluster, or the key of an earlier topic of the same name. One
///     more entry has [#beganMs] in its key, and the [#firstOffsets] as its ends, because format 2 has no other place.
///     Others have only a key, for [#hasHad].
/// @param readMs when the table last read from this log
public record Lineage(
        Uuid topicId,
        String clusterId,
        Optional<Long> restoredMs,
        Map<String, Map<Integer, EarlierLog>> earlier,
        Optional<Long> readMs) {

    private static final String TOPIC_PREFIX = "topic ";
    private static final String BEGAN_PREFIX = "began ";
    private static final String FORMER_PREFIX = "former ";

    /// @param readEnd the table has its records below this offset
    /// @param sharedEnd below this offset, the present log has the same records
    public record EarlierLog(long readEnd, long sharedEnd) {
        private static final EarlierLog NONE = new EarlierLog(0, 0);
    }

    static Lineage of(LogOrigin origin, Map<String, Map<Integer, EarlierLog>> earlier) {
        return new Lineage(origin.topicId(), origin.clusterId(), origin.restoredMs(), earlier, Optional.empty());
    }

    /// The lineage in another topic. It remembers how far the table has read this one, which may be undeleted.
    Lineage leftFor(LogOrigin origin, Map<Integer, Position> positions, long nowMs) {
        Map<String, Map<Integer, EarlierLog>> topics = new TreeMap<>(earlier);
        topics.keySet().removeIf(key -> !key.startsWith(TOPIC_PREFIX));
        Map<Integer, EarlierLog> read = new TreeMap<>();
        positions.forEach((partition, position) -> read.put(partition, new EarlierLog(position.endOffset(), 0)));
        topics.put(TOPIC_PREFIX + nowMs + " " + topicId, read);

        return of(origin, topics);
    }

    /// How far the table had read `log` before it went on to another topic, or 0.
    long readEndIn(LeaderLog log) {
        List<Uuid> ids = new ArrayList<>(log.facts().formerIds());
        ids.add(log.facts().topicId());
        return earlier.entrySet().stream()
                .filter(topic -> ids.stream().anyMatch(id -> topic.getKey().endsWith(" " + id)))
                .mapToLong(topic -> topic.getValue()
                        .getOrDefault(log.partition(), EarlierLog.NONE)
                        .readEnd())
                .reduce(0, Math::max);
    }

    /// Whether the topic had this id before it was undeleted under another name.
    boolean hasHad(Uuid id) {
        return earlier.containsKey(FORMER_PREFIX + id);
    }

    /// A time at which the topic already existed. Empty until the table has followed it in this release.
    Optional<Long> beganMs() {
        return earlier.keySet().stream()
                .filter(key -> key.startsWith(BEGAN_PREFIX))
                .map(key -> Long.valueOf(key.substring(BEGAN_PREFIX.length())))
                .findFirst();
    }

    /// Keyed by partition: the offset below which the table has neither read nor counted records, unless that is 0.
    Map<Integer, Long> firstOffsets() {
        Map<Integer, Long> offsets = new TreeMap<>();
        beganMs()
                .map(timeMs -> earlier.get(BEGAN_PREFIX + timeMs))
                .orElse(Map.of())
                .forEach((partition, log) -> {
                    if (log.readEnd() > 0) offsets.put(partition, log.readEnd());
                });
        return offsets;
    }

    /// Keeps the time if it has one.
    Lineage beginningAt(Map<Integer, Long> offsets, long nowMs) {
        Map<Integer, EarlierLog> firsts = new TreeMap<>();
        offsets.forEach((partition, offset) -> {
            if (offset > 0) firsts.put(partition, new EarlierLog(offset, 0));
        });
        Map<String, Map<Integer, EarlierLog>> next = new TreeMap<>(earlier);
        next.put(BEGAN_PREFIX + beganMs().orElse(nowMs), firsts);
        return new Lineage(topicId, clusterId, restoredMs, next, readMs);
    }

    Lineage readAt(Optional<Long> timeMs) {
        return new Lineage(topicId, clusterId, restoredMs, earlier, timeMs);
    }

    /// Whether the topic has been restored since.
    public boolean precedes(LogOrigin origin) {
        return origin.restore().isPresent() && !origin.restoredMs().equals(restoredMs);
    }

    /// Moves the positions to the first records of the restored log that the table lacks.
    Progress follow(Progress progress, LogOrigin origin, Collection<LeaderLog> leaders) {
        if (!precedes(origin)) {
            Map<String, Map<Integer, EarlierLog>> known = new TreeMap<>(earlier);
            if (!topicId.equals(origin.topicId())) known.putIfAbsent(FORMER_PREFIX + topicId, Map.of());
            return progress.with(of(origin, known).readAt(readMs));
        }
        LogOrigin.Restore restore = origin.restore().orElseThrow();
        String sourceId = restore.sourceClusterId();
        Map<Integer, Position> moved = new TreeMap<>();
        Map<String, Map<Integer, EarlierLog>> next = new TreeMap<>();
        progress.positions().forEach((partition, position) -> {
            long end = restore.endOffset(partition);
            Map<String, EarlierLog> logs = logsOf(partition, position);
            EarlierLog source = logs.getOrDefault(sourceId, EarlierLog.NONE);
            if (sourceId.equals(clusterId)
                    && (wasTruncated(restore, partition, position) || isInDoubt(origin, partition, position, leaders)))
                moved.put(partition, position.diverged());
            else if (sourceId.equals(clusterId)) moved.put(partition, position.cutAt(end));
            else if (logs.containsKey(sourceId))
                moved.put(partition, position.movedTo(Math.min(source.readEnd(), end)));
            // The table has missed a restore, which may have ended anywhere.
            else if (position.originOffset() >= end || position.endOffset() > end)
                moved.put(partition, position.diverged());
            logs.forEach((id, log) -> {
                long shared = id.equals(sourceId) ? end : Math.min(end, Math.min(log.sharedEnd(), source.sharedEnd()));
                next.computeIfAbsent(id, _ -> new TreeMap<>()).put(partition, new EarlierLog(log.readEnd(), shared));
            });
        });
        return progress.movedTo(moved, restore.timeMs()).with(of(origin, next));
    }

    /// A backup that is later than the table and yet shorter has other records, from an unknown offset on.
    private boolean wasTruncated(LogOrigin.Restore restore, int partition, Position position) {
        return position.isStopped()
                || (position.endOffset() > restore.endOffset(partition)
                        && readMs.filter(timeMs -> restore.isCompleteAt(partition, timeMs))
                                .isPresent());
    }

    /// A cluster can keep its id through a restore. The backup may then be of an earlier log than the table's, or of a
    /// later one that the table has never read.
    private boolean isInDoubt(LogOrigin origin, int partition, Position position, Collection<LeaderLog> leaders) {
        LogOrigin.Restore restore = origin.restore().orElseThrow();
        if (restoredMs.filter(beganMs -> restore.pointMs() < beganMs).isPresent()) return true;
        long end = restore.endOffset(partition);
        if (!origin.clusterId().equals(clusterId)
                || position.originEpoch() < 0
                || position.originOffset() < end
                || end == 0) return false;
        return !position.isOneRestoreBefore(logOf(partition, leaders), end);
    }

    static LeaderLog logOf(int partition, Collection<LeaderLog> leaders) {
        return leaders.stream()
                .filter(each -> each.partition() == partition)
                .findFirst()
                .orElseThrow(() -> new Failure("the leader of partition " + partition + " does not respond"));
    }

    /// Keyed by cluster id, including the log that the table is leaving.
    private Map<String, EarlierLog> logsOf(int partition, Position position) {
        Map<String, EarlierLog> logs = new TreeMap<>();
        earlier.forEach((id, partitions) -> {
            EarlierLog log = partitions.getOrDefault(partition, EarlierLog.NONE);
            logs.put(
                    id,
                    new EarlierLog(
                            Math.max(log.readEnd(), Math.min(log.sharedEnd(), position.endOffset())), log.sharedEnd()));
        });
        logs.put(clusterId, new EarlierLog(position.endOffset(), Long.MAX_VALUE));
        return logs;
    }
}
