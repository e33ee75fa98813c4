package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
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

/// What earlier queries of this process have found in a topic. A query takes only findings within the offsets that it
/// covers anyway, so they save it reading and change no answer. Thread-safe.
final class EarlierFindings {
    private static final Cap MAX_TOPICS = Cap.of("sql.findings.topics", 128, 2);
    private static final int MAX_PLACES = 100_000;
    private static final int PLACES_PER_FINDING = 10;

    /// A topic can have some megabytes of fields, and the heap is small. Guarded by itself.
    private static final SequencedMap<Uuid, SoftReference<List<Finding>>> RECENT = new LinkedHashMap<>();

    private EarlierFindings() {}

    static List<Finding> within(Uuid topicId, List<OffsetRange> ranges) {
        Map<Integer, List<OffsetRange>> byPartition =
                ranges.stream().collect(Collectors.groupingBy(OffsetRange::partition));
        return of(topicId).stream()
                .filter(finding -> byPartition.getOrDefault(finding.range().partition(), List.of()).stream()
                        .anyMatch(finding::isWithin))
                .toList();
    }

    static void add(Uuid topicId, List<Finding> findings) {
        synchronized (RECENT) {
            List<Finding> kept = new ArrayList<>();
            long places = 0;
            for (Finding finding :
                    Stream.concat(findings.stream(), of(topicId).stream()).toList()) {
                places += PLACES_PER_FINDING + finding.shape().places();
                if (places > MAX_PLACES) break;
                if (!finding.shape().hasDroppedFields()) kept.add(finding);
            }
            RECENT.putLast(topicId, new SoftReference<>(kept));
            if (MAX_TOPICS.isReachedBy(RECENT.size())) RECENT.pollFirstEntry();
        }
    }

    private static List<Finding> of(Uuid topicId) {
        synchronized (RECENT) {
            SoftReference<List<Finding>> reference = RECENT.get(topicId);
            return Objects.requireNonNullElse(reference == null ? null : reference.get(), List.of());
        }
    }
}
