package io.chronik.log.producer;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.segment.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The producer state at the local start offset of a tiered log, in the format of [ProducerSnapshot].
///
/// The checkpoint's snapshot is written in the background, and a truncation deletes it. An untiered log can then
/// rebuild its state from its segments. A tiered log has deleted them, although their records are still in the log
/// and their producers may still retry.
public record StartSnapshot(LogFiles files) {
    public static final String FILE = "start-producers.snapshot";

    /// Durable once the directory is synced.
    public void write(ProducerSnapshot snapshot) throws IOException {
        CheckpointFile.replace(
                files.disk(), path(), snapshot.encode(files.format().get()), CheckpointFile.Sync.BEFORE_RENAME);
    }

    /// `known`, unless this snapshot is newer. Segments below the log start may have gaps.
    public ProducerSnapshot orElse(ProducerSnapshot known, long endOffset) {
        return read().filter(stored -> known.offset() < stored.offset() && stored.offset() <= endOffset)
                .orElse(known);
    }

    /// Whether the disk has an intact snapshot that is not from before `offset`.
    public boolean covers(long offset) {
        try {
            files.directory().dropCached(path());
            return read().filter(stored -> stored.offset() >= offset).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// Call it before the log loses its start, and sync the directory afterwards.
    public void delete() throws IOException {
        if (files.disk().exists(path())) files.disk().delete(path());
    }

    /// Empty if the file is missing, damaged or unreadable.
    public Optional<ProducerSnapshot> read() {
        try {
            return CheckpointFile.readAll(files.disk(), path()).flatMap(ProducerSnapshot::decode);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private Path path() {
        return files.directory().file(FILE);
    }
}
