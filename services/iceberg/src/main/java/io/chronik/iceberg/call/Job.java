package io.chronik.iceberg.call;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.state.Position;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Work for the child, which keeps nothing but caches between jobs.
public sealed interface Job {
    record WriteFile(Write write) implements Job {}

    /// Finds the columns that the records need, and whether the table must be converted for them.
    ///
    /// @param isSample whether the first records are enough
    record Survey(Write write, RowDecoding decoding, boolean isSample) implements Job {}

    /// Chooses the newest data files of a version that have rows in `ranges`, up to `maxBytes`.
    ///
    /// @param ranges at most one for each partition
    record ListFiles(
            TableKeys keys, ScannedTopic topic, TableVersion version, List<PartitionRange> ranges, long maxBytes)
            implements Job {}

    /// Finds whether the log has the last record of a position, within `range`.
    record FindLast(TableKeys keys, ScannedTopic topic, PartitionRange range, Position position) implements Job {}

    /// Finds which records a data file on the node's disk has.
    record InspectFile(TableKeys keys, String path) implements Job {}

    /// @param base the last version that the node knows; empty if the table is to be created
    /// @param nowMs the time for retention
    record OnTable(
            TableKeys keys,
            TableState.Source source,
            TableSettings settings,
            Optional<ExternalCatalog> catalog,
            Optional<TableVersion> base,
            long nowMs,
            boolean allowsFormat2,
            Action action)
            implements Job {}

    /// @param properties of Iceberg's REST client
    record ExternalCatalog(String namespace, Map<String, String> properties) {
        @Override
        public String toString() {
            return namespace;
        }
    }

    /// Each results in a version. With the built-in catalog, that takes effect only when the node commits it.
    sealed interface Action {}

    /// Creates the table, or loads and checks it.
    record Open() implements Action {}

    /// @param start where the files begin, which is before the table's progress if it reads records again
    /// @param mayConvert whether the first step of a new conversion is part of the same commit
    record Append(
            List<PartitionFile> files, Progress start, Progress progress, RowDecoding decoding, boolean mayConvert)
            implements Action {}

    /// Does one step of a conversion, and completes it after the last.
    record Convert() implements Action {}

    /// Does one step of retention or merging, and expires snapshots.
    record Maintain() implements Action {}

    record Purge(Optional<Long> beforeMs, Optional<String> key) implements Action {}

    /// Deletes the files that the base does not need.
    record Sweep() implements Action {}

    /// Removes the table from the external catalog.
    record Drop(boolean isForced) implements Action {}
}
