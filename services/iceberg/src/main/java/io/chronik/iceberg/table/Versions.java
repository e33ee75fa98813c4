package io.chronik.iceberg.table;

import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;

/// Where the versions of one table's metadata are kept.
interface Versions extends AutoCloseable {
    /// Empty if there is no such table.
    Optional<TableMetadata> load();

    TableMetadata create(Schema schema, String location, Map<String, String> properties);

    /// If it throws, the change may have taken effect.
    TableMetadata commit(TableMetadata base, TableMetadata changed);

    void drop();

    @Override
    void close();
}
