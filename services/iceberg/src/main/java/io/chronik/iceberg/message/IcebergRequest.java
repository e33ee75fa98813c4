package io.chronik.iceberg.message;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.Map;
import java.util.Optional;

/// A request about Iceberg tables, to any node.
public sealed interface IcebergRequest {
    Extension<IcebergRequest, IcebergTables> EXTENSION =
            new Extension<>(Tags.ICEBERG, "Iceberg tables", IcebergRequest.class, IcebergTables.class);

    /// How long a client should wait for a purge or a drop.
    int CHANGE_TIMEOUT_MS = 3_600_000;

    /// The tables whose topics the client may describe.
    ///
    /// @param name of a table or its topic. It is an error if there is none.
    record DescribeTables(Optional<String> name) implements IcebergRequest {}

    /// It needs DELETE on the table's topic.
    sealed interface Change extends IcebergRequest {
        String table();
    }

    /// Deletes the rows that meet all given conditions, and all earlier snapshots with their files. The response has
    /// the table afterwards.
    ///
    /// @param key as in the column `_key`
    record PurgeRows(String table, Optional<Long> beforeMs, Optional<String> key) implements Change {}

    /// Deletes a table and its files. If the topic still enables it, it is built again from the log.
    record DropTable(String table, boolean isForced) implements Change {}

    /// Changes nothing. The response warns if a drop could delete the only copy of rows.
    record PreviewDrop(String table) implements Change {}

    /// Lets a stopped table continue with its topic's present log. The response's warnings are the effects.
    ///
    /// @param offsets where to continue, for the partitions in which the node is not to decide
    record ResumeTable(String table, Map<Integer, Long> offsets, boolean isDryRun) implements Change {}
}
