package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.columns.Columns;
import io.chronik.sql.syntax.SqlNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Local files with the keys and the deleted positions of a table's files, so that a commit need not download the
/// table. A name has the hash of the URL and a checksum, which is verified at each use. Not thread-safe.
final class KeyCache {

    private final Workspace workspace;
    private final Path directory;
    private final Map<String, Path> unused = new HashMap<>();

    KeyCache(Workspace workspace, Path directory) {
        this.workspace = workspace;
        this.directory = directory;
        try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
            files.forEach(file -> unused.put(file.getFileName().toString().split("_", 2)[0], file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Has `pos`, `is_tombstone`, and the key, position and timestamp of each record.
    Path keys(StoredFile data, Columns table) {
        return get(data, () -> {
            Path whole = workspace.download(data);
            Path keys = workspace.newPath();
            try (Database database = workspace.openDatabase()) {
                database.execute("COPY (SELECT file_row_number AS pos, " + ParquetText.isTombstone(table)
                        + " AS is_tombstone, _key,"
                        + " _raw_key, _kafka_partition, _offset, _timestamp FROM "
                        + ParquetText.files(List.of(whole), table.fixed()) + ") TO " + SqlNames.literal(keys.toString())
                        + " (FORMAT parquet, PARQUET_VERSION 'V2', ROW_GROUP_SIZE_BYTES '16MB')");
            }
            Workspace.delete(whole);
            return keys;
        });
    }

    Path deletes(StoredFile deletes) {
        return get(deletes, () -> workspace.download(deletes));
    }

    void deleteUnused() {
        unused.values().forEach(Workspace::delete);
    }

    private Path get(StoredFile file, Supplier<Path> make) {
        String hash = UUID.nameUUIDFromBytes(file.url().getBytes(UTF_8)).toString();
        Path known = unused.remove(hash);
        try {
            if (known != null && known.equals(pathOf(hash, known))) return known;
        } catch (UncheckedIOException _) {
            // It is made again.
        }
        if (known != null) Workspace.delete(known);
        Path made = make.get();
        try {
            return Files.move(made, pathOf(hash, made), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path pathOf(String hash, Path content) {
        return directory.resolve(hash + "_" + HexFormat.of().toHexDigits(Workspace.crc32c(content)));
    }
}
