package io.chronik.sql.table.scan;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.api.history.Fate;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.api.history.Seen;
import io.chronik.base.Cap;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// What earlier queries of this process have found in a topic. A query takes only findings within the offsets that
/// it covers anyway, and only if the log still has their records, so they save it reading and change no answer.
/// Each query has an object of its own.
final class EarlierFindings {
    private static final Cap MAX_TOPICS = Cap.of("sql.findings.topics", 128, 2);
    private static final int MAX_PLACES = 100_000;
    private static final int PLACES_PER_FINDING = 10;

    /// A topic can have some megabytes of fields, and the heap is small. Guarded by itself.
    private static final SequencedMap<Uuid, SoftReference<List<Kept>>> RECENT = new LinkedHashMap<>();

    private final Uuid topicId;
    private final Map<Integer, LogFacts> logs;

    /// @param position the high watermark, because a lost marker after the records can abort them
    private record Kept(Finding finding, LogPosition position, Seen seen, long cleanEndOffset) {
        boolean isTrueOf(LogFacts log) {
            // Compaction was on for a time.
            if (log.leader().cleanEndOffset() != cleanEndOffset) return false;
            return switch (Fate.of(position, seen, log)) {
                case Fate.Continues _ -> true;
                case Fate.Removed removed -> removed.skipped().isEmpty();
                case Fate.Diverged _, Fate.Renamed _, Fate.OtherTopic _ -> false;
            };
        }
    }

    /// @param logs from before the query reads the records of its findings
    EarlierFindings(Uuid topicId, List<LogFacts> logs) {
        this.topicId = topicId;
        this.logs = logs.stream().collect(Collectors.toMap(log -> log.leader().partition(), log -> log));
    }

    List<Finding> within(List<PartitionRange> ranges) {
        Map<Integer, List<PartitionRange>> byPartition =
                ranges.stream().collect(Collectors.groupingBy(PartitionRange::partition));
        return all().stream()
                .filter(this::isTrue)
                .map(Kept::finding)
                .filter(finding -> byPartition.getOrDefault(finding.range().partition(), List.of()).stream()
                        .anyMatch(finding::isWithin))
                .toList();
    }

    private boolean isTrue(Kept kept) {
        LogFacts log = logs.get(kept.position.partition());
        return log != null && kept.isTrueOf(log);
    }

    void add(List<Finding> findings) {
        List<Kept> added = new ArrayList<>();
        for (Finding finding : findings) {
            LogFacts log = logs.get(finding.range().partition());
            if (log == null || finding.shape().hasDroppedFields()) continue;
            LeaderState leader = log.leader();
            added.add(new Kept(finding, log.positionAt(leader.highWatermark()), log.seen(), leader.cleanEndOffset()));
        }
        if (added.isEmpty()) return;
        synchronized (RECENT) {
            List<Kept> kept = new ArrayList<>();
            long places = 0;
            for (Kept each : Stream.concat(added.stream(), all().stream()).toList()) {
                places += PLACES_PER_FINDING + each.finding.shape().places();
                if (places > MAX_PLACES) break;
                kept.add(each);
            }
            RECENT.putLast(topicId, new SoftReference<>(kept));
            if (MAX_TOPICS.isReachedBy(RECENT.size())) RECENT.pollFirstEntry();
        }
    }

    private List<Kept> all() {
        synchronized (RECENT) {
            SoftReference<List<Kept>> reference = RECENT.get(topicId);
            return Objects.requireNonNullElse(reference == null ? null : reference.get(), List.of());
        }
    }
}
