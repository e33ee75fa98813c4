package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.protocol.extension.RecordCodec;
import java.util.Optional;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/// Checks that a table still has the rows and columns that its state says. Others may compact it, and expire its
/// snapshots. Pure.
final class ForeignChanges {
    private ForeignChanges() {}

    /// Empty if Chronik has not written the table.
    static Optional<TableState> stateOf(TableMetadata metadata) {
        try {
            return Optional.ofNullable(metadata.properties().get(TableDraft.STATE))
                    .map(json -> RecordCodec.read(TableState.class, json.getBytes(UTF_8)));
        } catch (MalformedMessage e) {
            throw new TableStopped("the table's property " + TableDraft.STATE + " cannot be read: " + e.getMessage());
        }
    }

    /// @throws TableStopped if rows could be lost or doubled
    static TableState check(TableMetadata metadata, TableState.Source source) {
        TableState state = stateOf(metadata)
                .orElseThrow(() -> new TableStopped("the catalog has a table of this name without the property "
                        + TableDraft.STATE + ", so it is not Chronik's; set another " + TableSettings.NAME));
        state.requireKnownFormat();
        state.source().require(source);
        Columns columns = state.decoding().columns();
        if (!IcebergTypes.areAlike(IcebergTypes.schema(columns), metadata.schema()))
            throw changed("changed the table's columns");
        if (metadata.formatVersion() != 2 || !PartitionSpecs.isOwn(metadata.spec()))
            throw changed("changed the table's format version or partitioning");
        Snapshot snapshot = metadata.currentSnapshot();
        if (snapshot == null && state.commit() > 0) throw changed("emptied the table");
        while (snapshot != null && isForeign(snapshot)) {
            if (!DataOperations.REPLACE.equals(snapshot.operation()))
                throw changed("changed the table's rows (" + snapshot.operation() + " in snapshot "
                        + snapshot.snapshotId() + ")");
            snapshot = parentOf(snapshot, metadata);
        }
        if (snapshot != null
                && !Long.toString(state.commit()).equals(snapshot.summary().get(TableDraft.COMMIT)))
            throw changed("rolled the table back to snapshot " + snapshot.snapshotId());
        if (!source.isLatest() && TableDraft.total(metadata, SnapshotSummary.TOTAL_RECORDS_PROP) != state.records())
            throw changed("changed the number of the table's rows");
        if (metadata.lastColumnId() <= columns.lastId()) return state;
        // The id of a column that was added and dropped again must not return.
        return state.with(state.progress(), state.decoding().with(columns.withLastId(metadata.lastColumnId())));
    }

    static boolean isForeign(@Nullable Snapshot snapshot) {
        return snapshot != null && !snapshot.summary().containsKey(TableDraft.COMMIT);
    }

    /// Null if it is the last snapshot that Chronik has committed, and has expired.
    private static @Nullable Snapshot parentOf(Snapshot snapshot, TableMetadata metadata) {
        Long id = snapshot.parentId();
        if (id == null) throw changed("replaced the table");
        Snapshot parent = metadata.snapshot(id);
        if (parent == null && !id.toString().equals(metadata.properties().get(TableDraft.SNAPSHOT)))
            throw changed(
                    "expired snapshots that may have changed the table's rows (if they only compacted it, set its property "
                            + TableDraft.SNAPSHOT + " to " + id + ")");
        return parent;
    }

    private static TableStopped changed(String what) {
        return TableStopped.diverged("another engine has " + what);
    }
}
