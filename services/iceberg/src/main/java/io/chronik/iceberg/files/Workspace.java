package io.chronik.iceberg.files;

import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.TopicSchemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// What one job works with. Thread-safe.
///
/// @param roomBytes about how much its temporary files may take at a time
/// @param directory for temporary files; it is deleted after the job
public record Workspace(
        TableKeys keys, StoreCall.Store store, TopicSource source, QueryLimits limits, long roomBytes, Path directory) {
    /// The size of a file that this job should make at most. It can have three at a time: two files from the log, a
    /// sorted and a split copy of one, or the inputs and the output of a merge.
    public long maxFileBytes() {
        return roomBytes / 3;
    }

    public Path newPath() {
        return directory.resolve(UUID.randomUUID().toString());
    }

    /// @param pinned empty for the registry's latest versions
    public TopicSchemas schemas(String topic, Optional<Set<LaterVersions.Basis>> pinned) {
        return new TopicSchemas(new LogReads(source), topic, pinned);
    }

    Database openDatabase() {
        return new Database(limits, newPath());
    }

    /// Deletes the local file. Empty if it has no rows.
    Optional<NewFile> upload(Database.LocalFile file) {
        if (file.records() == 0) return Optional.empty();
        int crc32c = crc32c(file.path());
        NewFile uploaded = new NewFile(
                keys.data(UUID.randomUUID(), crc32c), file.path().toFile().length(), file.records(), file.columns());
        var _ = store.call(new StoreCall.Upload(uploaded.key(), file.path().toString(), uploaded.sizeBytes(), crc32c));
        delete(file.path());
        return Optional.of(uploaded);
    }

    Path download(StoredFile file) {
        Path path = newPath();
        var _ = store.call(new StoreCall.Download(keys.keyOf(file.url()), path.toString(), file.sizeBytes()));
        if (TableKeys.crc32cOf(file.url())
                .filter(expected -> expected != crc32c(path))
                .isPresent())
            throw new Failure(file.url() + " is damaged: its checksum is wrong; restore it from a copy of the store");
        return path;
    }

    static int crc32c(Path file) {
        try {
            return Checksums.crc32c(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void delete(Path file) {
        var _ = file.toFile().delete();
    }
}
