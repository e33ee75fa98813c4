package io.chronik.iceberg.table;

import static java.util.Objects.requireNonNull;

import io.chronik.iceberg.call.Job;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SessionCatalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.apache.iceberg.rest.RESTUtil;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// A table in an external catalog, which rejects a new snapshot unless its parent is still the current one.
final class RestVersions implements Versions {
    private static final Map<String, String> DEFAULTS = Map.of(
            "rest.client.connection-timeout-ms",
            "5000",
            "rest.client.socket-timeout-ms",
            "30000",
            "rest.client.max-retries",
            "1",
            "rest-metrics-reporting-enabled",
            "false");

    private final SessionCatalog.SessionContext session = SessionCatalog.SessionContext.createEmpty();
    private final RESTSessionCatalog catalog;
    private final TableIdentifier name;
    private @Nullable TableOperations operations;

    RestVersions(Job.ExternalCatalog external, String table, FileIO files) {
        name = TableIdentifier.of(Namespace.of(external.namespace().split("\\.", -1)), table);
        catalog = new RESTSessionCatalog(
                config -> HTTPClient.builder(config)
                        .uri(config.get(CatalogProperties.URI))
                        .withHeaders(RESTUtil.configHeaders(config))
                        .build(),
                (_, _) -> files);
        Map<String, String> properties = new HashMap<>(DEFAULTS);
        properties.putAll(external.properties());
        catalog.initialize("chronik", properties);
    }

    @Override
    public Optional<TableMetadata> load() {
        try {
            return Optional.of(use(catalog.loadTable(session, name)));
        } catch (NoSuchTableException | NoSuchNamespaceException missing) {
            return Optional.empty();
        }
    }

    /// A catalog may choose another location, so the properties tell other engines where the files belong.
    @Override
    public TableMetadata create(Schema schema, String location, Map<String, String> properties) {
        if (!catalog.namespaceExists(session, name.namespace())) catalog.createNamespace(session, name.namespace());
        return use(catalog.buildTable(session, name, schema)
                .withLocation(location)
                .withProperties(properties)
                .withProperty(TableProperties.WRITE_DATA_LOCATION, location + "/data")
                .withProperty(TableProperties.WRITE_METADATA_LOCATION, location + "/metadata")
                .create());
    }

    private TableMetadata use(Table table) {
        operations = ((HasTableOperations) table).operations();
        return operations.current();
    }

    @Override
    public TableMetadata commit(TableMetadata base, TableMetadata changed) {
        requireNonNull(operations).commit(base, changed);
        return operations.current();
    }

    @Override
    public void drop() {
        var _ = catalog.dropTable(session, name);
    }

    @Override
    public void close() {
        Utils.closeQuietly(catalog, "the catalog's client");
    }
}
