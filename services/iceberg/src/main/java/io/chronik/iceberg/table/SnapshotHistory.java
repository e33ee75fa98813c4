package io.chronik.iceberg.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.apache.iceberg.ChronikManifests;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.util.JsonUtil;

/// The data files of all snapshots of a table that has no deletes.
record SnapshotHistory(TableDraft draft) {
    /// A manifest after its files were replaced, and by how much they have grown.
    private record Replaced(ManifestFile manifest, long grownBytes) {}

    Collection<LiveFile> files() {
        Map<String, LiveFile> found = new TreeMap<>();
        draft.current().snapshots().stream()
                .flatMap(snapshot -> snapshot.dataManifests(draft.io()).stream())
                .distinct()
                .forEach(manifest -> {
                    try (ManifestReader<DataFile> reader = ManifestFiles.read(
                            manifest, draft.io(), draft.current().specsById())) {
                        reader.forEach(
                                file -> found.put(file.location(), new LiveFile(file.copyWithoutStats(), List.of())));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        return found.values();
    }

    /// Gives every snapshot the copies of its files and the current schema. It keeps its id and its rows, so the table
    /// reads as if it had always had that schema.
    void replaceFiles(Function<DataFile, Optional<DataFile>> copyOf) {
        TableMetadata table = draft.current();
        Map<String, Replaced> manifests = new HashMap<>();
        ObjectNode json = tree(TableMetadataParser.toJson(table));
        json.putArray("schemas").add(tree(SchemaParser.toJson(table.schema())));
        for (JsonNode each : json.get("snapshots")) {
            Snapshot snapshot = table.snapshot(each.get("snapshot-id").asLong());
            List<Replaced> own = snapshot.allManifests(draft.io()).stream()
                    .map(manifest -> manifests.computeIfAbsent(manifest.path(), _ -> replace(manifest, copyOf)))
                    .toList();
            OutputFile list = newFile("snap-" + snapshot.snapshotId());
            ChronikManifests.writeList(
                    snapshot, own.stream().map(Replaced::manifest).toList(), list);
            ((ObjectNode) each).put("manifest-list", list.location()).put("schema-id", table.currentSchemaId());
            ObjectNode summary = (ObjectNode) each.get("summary");
            long bytes = summary.path(SnapshotSummary.TOTAL_FILE_SIZE_PROP).asLong()
                    + own.stream().mapToLong(Replaced::grownBytes).sum();
            summary.put(SnapshotSummary.TOTAL_FILE_SIZE_PROP, Long.toString(bytes));
        }
        draft.commit(table, TableMetadataParser.fromJson(table.metadataFileLocation(), json.toString()));
    }

    private Replaced replace(ManifestFile manifest, Function<DataFile, Optional<DataFile>> copyOf) {
        long[] grownBytes = {0};
        ManifestFile written = ChronikManifests.copy(manifest, draft, newFile("m"), (file, isLive) -> {
            // The bounds of a file that was deleted long ago have the former types.
            DataFile copy = copyOf.apply(file).orElseGet(() -> isLive ? file : file.copyWithoutStats());
            if (isLive) grownBytes[0] += copy.fileSizeInBytes() - file.fileSizeInBytes();
            return copy;
        });
        return new Replaced(written, grownBytes[0]);
    }

    private OutputFile newFile(String prefix) {
        return draft.io().newOutputFile(draft.metadataFileLocation(prefix + "-" + UUID.randomUUID() + ".avro"));
    }

    private static ObjectNode tree(String json) {
        return JsonUtil.parse(json, node -> (ObjectNode) node);
    }
}
