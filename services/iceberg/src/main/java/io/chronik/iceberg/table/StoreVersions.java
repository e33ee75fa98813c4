package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableVersion;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/// Metadata files for the built-in catalog. The node decides which of them is current.
record StoreVersions(TableKeys keys, StoreFiles files, Optional<TableVersion> known, boolean allowsFormat2)
        implements Versions {
    @Override
    public Optional<TableMetadata> load() {
        return known.map(version -> TableMetadataParser.read(files, version.metadataLocation()));
    }

    @Override
    public TableMetadata create(Schema schema, String location, Map<String, String> properties) {
        return write(
                TableMetadata.newTableMetadata(schema, PartitionSpec.unpartitioned(), location, properties),
                Optional.empty());
    }

    @Override
    public TableMetadata commit(TableMetadata base, TableMetadata changed) {
        return write(changed, Optional.of(base.metadataFileLocation()));
    }

    /// An earlier release would follow a versioned name with a lower one, and hide its commits from readers by path.
    private TableMetadata write(TableMetadata metadata, Optional<String> previous) {
        UUID unique = UUID.randomUUID();
        String url = keys.urlOf(
                allowsFormat2 || previous.filter(TableKeys::isVersioned).isPresent()
                        ? keys.nextVersion(previous, unique)
                        : keys.metadata(String.format(
                                Locale.ROOT, "%010d-%s.metadata.json", metadata.lastSequenceNumber(), unique)));
        String json = TableMetadataParser.toJson(metadata);
        files.upload(url, json.getBytes(UTF_8));
        return TableMetadataParser.fromJson(url, json);
    }

    @Override
    public void drop() {}

    @Override
    public void close() {}
}
