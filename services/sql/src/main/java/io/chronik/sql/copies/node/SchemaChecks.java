package io.chronik.sql.copies.node;

import io.chronik.admin.schema.SchemaLookup;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.table.ColumnFacts;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/// Finds the files that queries reject, because the registry would now decode some of their records differently. The
/// topic's layout does not show that if its sample lacks those records. One thread calls [#runIfDue]; the other
/// methods are thread-safe.
final class SchemaChecks {
    /// Intervals in multiples of the settling time, after a query's doubt and without one.
    private static final int MIN_INTERVAL = 5;
    private static final int MAX_INTERVAL = 150;

    /// Blocks, and throws a `Failure`.
    interface Registry {
        /// The `lookups` that have another answer now.
        Set<SchemaLookup> outdated(String topic, Set<SchemaLookup> lookups);
    }

    private final CopyContext context;
    private final TopicFiles files;
    private final AtomicBoolean isDoubted = new AtomicBoolean();
    private final Set<CopyFile> outdated = ConcurrentHashMap.newKeySet();
    private long checkedMs;

    SchemaChecks(CopyContext context, TopicFiles files) {
        this.context = context;
        this.files = files;
        checkedMs = context.nowMs();
    }

    void doubt() {
        isDoubted.set(true);
    }

    boolean isOutdated(CopyFile file) {
        return outdated.contains(file);
    }

    /// A file can get the same bytes again, and so the same name.
    void onWritten(CopyFile file) {
        outdated.remove(file);
    }

    void runIfDue(String topic) {
        long nowMs = context.nowMs();
        if (nowMs - checkedMs < (isDoubted.get() ? MIN_INTERVAL : MAX_INTERVAL) * context.settleMs()) return;
        checkedMs = nowMs;
        isDoubted.set(false);
        Map<CopyFile, List<SchemaLookup>> lookups = new HashMap<>();
        for (int partition : files.partitions())
            files.of(partition).forEach(file -> lookups.put(file, lookupsOf(partition, file)));
        Set<SchemaLookup> all = lookups.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        try {
            Set<SchemaLookup> changed = all.isEmpty() ? all : context.registry().outdated(topic, all);
            lookups.values().removeIf(own -> own.stream().noneMatch(changed::contains));
            outdated.retainAll(lookups.keySet());
            outdated.addAll(lookups.keySet());
        } catch (Failure | KafkaException _) {
            // Queries check each file themselves, so this can wait for the next turn.
        }
    }

    private List<SchemaLookup> lookupsOf(int partition, CopyFile file) {
        try {
            return FileContents.beside(files.path(partition, file))
                    .facts()
                    .schemas()
                    .map(ColumnFacts.Schemas::lookups)
                    .orElse(List.of());
        } catch (IOException damagedOrEvicted) {
            return List.of();
        }
    }
}
