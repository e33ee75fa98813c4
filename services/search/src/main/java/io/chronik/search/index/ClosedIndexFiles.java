package io.chronik.search.index;

import io.chronik.search.protocol.IndexSpec;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Inspects and removes the files of indexes that are not open.
final class ClosedIndexFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ClosedIndexFiles.class);

    private ClosedIndexFiles() {}

    /// Returns the checkpoint of the index in `directory`, and empties the directory if that index cannot be continued.
    ///
    /// @param model empty if the topic has no embeddings, or the node has no endpoint; any model is kept then
    /// @param previous gets an index that is intact and cannot be continued
    static Checkpoint recover(CheckedDirectory directory, IndexSpec spec, String model, PreviousIndex previous)
            throws IOException {
        try (Lock _ = directory.obtainLock(IndexWriter.WRITE_LOCK_NAME)) {
            if (DirectoryReader.indexExists(directory)) {
                Optional<Checkpoint> usable = inspect(directory, spec, model, previous);
                if (usable.isPresent()) return usable.get();
            }
            deleteExcept(directory, List.of());
            return Checkpoint.empty(spec, model);
        }
    }

    private static Optional<Checkpoint> inspect(
            CheckedDirectory directory, IndexSpec spec, String model, PreviousIndex previous) throws IOException {
        String reason;
        DirectoryReader reader = null;
        try {
            reader = openVerified(directory);
            Optional<Checkpoint> found = Checkpoint.of(reader.getIndexCommit().getUserData());
            if (found.isEmpty()) {
                reason = "it has the format of another release";
            } else if (!found.get().spec().equals(spec)) {
                reason = "the topic's settings have changed";
            } else if (!model.isEmpty() && !model.equals(found.get().model())) {
                reason = "the embedding model has changed";
            } else if (found.get().isOutdated()) {
                reason = "a new schema version or release reads its records differently";
            } else {
                return found;
            }
            if (found.isPresent()) previous.adopt(reader, directory, found.get(), spec, model);
        } catch (CorruptIndexException
                | IndexFormatTooOldException
                | IndexFormatTooNewException
                | NoSuchFileException
                | EOFException
                // How a read error in a mapped file is reported.
                | InternalError
                | RuntimeException e) {
            LOG.warn("Rebuilding the search index of {}, because it is damaged: {}", spec.topic(), e.toString());
            return Optional.empty();
        } finally {
            // Unlike closing it, this lets the last of its users close it.
            if (reader != null) reader.decRef();
        }
        LOG.info("Rebuilding the search index of {}, because {}", spec.topic(), reason);
        return Optional.empty();
    }

    /// The checksums come first, because parsing a damaged file can fail in any way.
    private static DirectoryReader openVerified(CheckedDirectory directory) throws IOException {
        Collection<String> committed = SegmentInfos.readLatestCommit(directory).files(true);
        for (String file : committed) directory.verify(file);
        // A writer would read older commits too, and fail if one is damaged or lacks a file.
        deleteExcept(directory, committed);
        return DirectoryReader.open(directory);
    }

    private static void deleteExcept(Directory directory, Collection<String> kept) throws IOException {
        for (String file : directory.listAll()) {
            if (!kept.contains(file) && !file.equals(IndexWriter.WRITE_LOCK_NAME)) directory.deleteFile(file);
        }
    }

    static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    static long sizeBytes(Path directory) {
        // A file that a merge has just deleted has the length 0.
        return list(directory).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    static void delete(Path directory) {
        try {
            for (Path file : list(directory)) Files.deleteIfExists(file);
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            LOG.warn("Cannot delete the search index in {}: {}", directory, e.toString());
        }
    }
}
