package io.chronik.iceberg.node;

import io.chronik.iceberg.columns.FollowedRenames;
import io.chronik.iceberg.columns.Partitioning;
import io.chronik.iceberg.message.IcebergTables;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.Progress;
import io.chronik.iceberg.state.RowDecoding;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes a table to the operator. Pure.
final class TableReports {
    private TableReports() {}

    /// Sorted by name.
    ///
    /// @param reported by the nodes that have responded
    /// @param stored the catalog's heads, by table
    static List<TableStatus> all(
            List<EnabledTopic> enabled, Map<Integer, IcebergTables> reported, Map<String, Head> stored) {
        List<TableStatus> all = new ArrayList<>();
        Map<String, Head> disabled = new HashMap<>(stored);
        for (EnabledTopic each : enabled) {
            String table = each.settings().table();
            String topic = each.topic().name();
            Optional<Head> head = Optional.ofNullable(stored.get(table))
                    .filter(found -> found.topic().equals(topic));
            if (head.isPresent()) disabled.remove(table);
            IcebergTables response = reported.get(each.nodeId());
            all.add(Stream.ofNullable(response)
                    .flatMap(tables -> tables.tables().stream())
                    .filter(status ->
                            status.table().equals(table) && status.topic().equals(topic))
                    .findFirst()
                    .orElseGet(() -> status(
                            topic,
                            each.settings(),
                            head.flatMap(Head::version),
                            response == null ? TableStatus.FAILING : TableStatus.STARTING,
                            Optional.empty(),
                            response == null
                                    ? Optional.of(
                                            "the node that commits it does not respond, or runs without Iceberg tables")
                                    : Optional.empty())));
        }
        disabled.forEach((table, head) -> {
            if (head.version().isPresent())
                all.add(status(
                        head.topic(),
                        TableSettings.of(table, Map.of()),
                        head.version(),
                        TableStatus.DISABLED,
                        Optional.empty(),
                        Optional.empty()));
        });
        all.sort(Comparator.comparing(TableStatus::table).thenComparing(TableStatus::topic));
        return all;
    }

    static TableStatus status(
            String topic,
            TableSettings settings,
            Optional<TableVersion> version,
            String state,
            Optional<Long> lag,
            Optional<String> problem) {
        if (version.isEmpty())
            return new TableStatus(
                    settings.table(),
                    topic,
                    settings.mode(),
                    state,
                    Optional.empty(),
                    0,
                    0,
                    0,
                    0,
                    lag,
                    Optional.empty(),
                    0,
                    0,
                    problem,
                    List.of());
        TableVersion table = version.get();
        TableState known = table.state();
        return new TableStatus(
                settings.table(),
                topic,
                known.source().mode(),
                state.equals(TableStatus.ACTIVE)
                                && known.decoding().conversion().isPresent()
                        ? TableStatus.CONVERTING
                        : state,
                Optional.of(known.source().location()),
                table.rows(),
                table.files(),
                table.bytes(),
                table.snapshots(),
                lag,
                table.lastCommitMs(),
                known.decoding().errorRecords(),
                known.progress().missedOffsets(),
                problem,
                notes(table, settings));
    }

    private static List<String> notes(TableVersion table, TableSettings settings) {
        List<String> notes = new ArrayList<>();
        RowDecoding decoding = table.state().decoding();
        if (table.state().progress().missedOffsets() > 0)
            notes.add(missed(table.state().progress()));
        table.state()
                .progress()
                .rewoundMs()
                .ifPresent(
                        timeMs -> notes.add(
                                "Since " + Instant.ofEpochMilli(timeMs)
                                        + " it continues with a restored, truncated or new log. It has kept its rows, so an offset can occur twice."));
        decoding.conversion()
                .ifPresent(conversion -> notes.add("The table is being converted: "
                        + 100 * conversion.doneBytes() / Math.max(1, conversion.totalBytes()) + " % done. "
                        + (decoding.holdsCommits()
                                ? "New records wait in the topic until then."
                                : "Until then, older rows may have NULL where SQL has a value.")));
        if (decoding.columns().needsRepair() && decoding.conversion().isEmpty())
            notes.add("Some rows have NULL where SQL has a value. They are converted from metadata version 9 on.");
        if (settings.keepsRaw().equals(Optional.of(false))
                && decoding.columns().origins().isEmpty())
            notes.add("Every row keeps its raw value, because the table was created before metadata version 9.");
        notes.addAll(new FollowedRenames(decoding.columns()).problems());
        notes.addAll(Partitioning.of(settings.partitionBy(), decoding.columns(), decoding.renames())
                .problems());
        return notes;
    }

    static String missed(Progress progress) {
        return progress.missedOffsets()
                + " offsets were deleted, compacted or skipped before the table had them, most recently at "
                + Instant.ofEpochMilli(progress.missedMs()) + ".";
    }
}
