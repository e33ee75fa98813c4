package io.chronik.iceberg.files;

import io.chronik.admin.scan.TopicSource;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// What decoding has found besides the rows. Thread-safe.
///
/// @param misfits the indexes of the columns that cannot hold a value, in rows that had no error in that column
/// @param undecodable why a record cannot be decoded, unless that was known
public record Findings(
        TopicSchemas schemas,
        Evolution evolution,
        Set<Integer> misfits,
        AtomicReference<@Nullable String> undecodable) {
    public static Findings of(TopicSource source, String topic, Columns columns) {
        return new Findings(
                new TopicSchemas(new LogReads(source), topic),
                new Evolution(columns),
                ConcurrentHashMap.newKeySet(),
                new AtomicReference<>());
    }

    /// Whether rows that were read back have lost a typed value.
    public boolean hasLosses() {
        return !misfits.isEmpty() || undecodable.get() != null;
    }
}
