package io.chronik.sql.copies.query;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.storage.StorageStatus.Use;
import io.chronik.api.child.ClusterAccess;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.table.TableCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The copies that one query reads. They are hard links in a directory of the query, so the node can replace or delete
/// its files meanwhile, and DuckDB needs access to nothing else. If anything goes wrong, the query reads the log.
/// Thread-safe.
public final class QueryCopies implements TableCopies, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryCopies.class);
    private static final int TIMEOUT_MS = 10_000;

    private final Path sqlDirectory;
    private final Path directory;
    private final Function<CopiesRequest, CopiesRequest.Found> node;

    // Guarded by this object's monitor.
    private final Map<Path, Borrowed> borrowed = new HashMap<>();
    private final Set<Uuid> reported = new HashSet<>();
    private int linkCount;
    private boolean isClosed;

    private record Borrowed(Path link, CopiesRequest.Entry entry, FileContents contents) {
        boolean isIntact() {
            try {
                // Another query may only have suspected it.
                return TopicFiles.isUnchanged(link, entry.file(), entry.modifiedNs())
                        || Checksums.crc32c(link) == entry.file().crc32c();
            } catch (IOException _) {
                return false;
            }
        }
    }

    /// Does no I/O.
    ///
    /// @param sqlDirectory the node's `sql/`
    public QueryCopies(Path sqlDirectory, ClusterAccess access) {
        this(sqlDirectory, Path.of(System.getProperty("java.io.tmpdir")), request -> {
            try (var client = new ExtensionClient(access.clientProperties(), TIMEOUT_MS)) {
                return client.send(CopiesRequest.EXTENSION, request);
            }
        });
    }

    /// @param temporary a directory on the file system of `sqlDirectory`
    public QueryCopies(Path sqlDirectory, Path temporary, Function<CopiesRequest, CopiesRequest.Found> node) {
        this.sqlDirectory = sqlDirectory;
        this.node = node;
        directory = temporary
                .toAbsolutePath()
                .resolve(
                        "copies-" + Long.toHexString(ThreadLocalRandom.current().nextLong()));
    }

    /// Has only files of topics that the principal may read. It is created when the first file is needed.
    public Path directory() {
        return directory;
    }

    @Override
    public List<Replacement> replace(SourceTopic topic, List<OffsetRange> ranges, Use use) {
        Path copies = TopicFiles.directory(sqlDirectory, topic.id());
        if (ranges.isEmpty() || !Files.isDirectory(copies)) return List.of();
        Map<Integer, List<OffsetRange>> byPartition =
                ranges.stream().collect(Collectors.groupingBy(OffsetRange::partition));
        CopyReads reads = new CopyReads(use);
        boolean lacksColumns = false;
        for (CopiesRequest.Entry entry : ask(new CopiesRequest.FindCopies(topic.id(), ranges))) {
            CopyFile file = entry.file();
            Optional<Borrowed> found = borrow(TopicFiles.path(copies, entry.partition(), file), entry);
            if (found.isEmpty()) continue;
            boolean isUsable = reads.isUsable(found.get().contents());
            lacksColumns |= !isUsable || !reads.hasColumns(found.get().contents());
            if (!isUsable) continue;
            for (OffsetRange range : byPartition.getOrDefault(entry.partition(), List.of())) {
                OffsetRange part = range.from(file.start()).before(file.end());
                if (!part.isEmpty())
                    reads.add(found.get().link(), file, found.get().contents(), part);
            }
        }
        if (lacksColumns && isFirstReport(topic)) {
            var _ = ask(new CopiesRequest.CheckColumns(topic.id()));
        }
        return reads.replacements();
    }

    /// @throws Failure if a file has changed since the query took it
    public synchronized void requireIntact() {
        if (!borrowed.values().stream().allMatch(Borrowed::isIntact))
            throw new Failure("a Parquet copy was damaged while the query read it; run the query again");
    }

    /// Makes the node verify the files before any query reads them again. Call it if DuckDB could not read one.
    public synchronized void suspect() {
        borrowed.values().forEach(each -> touch(each.link()));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            if (linkCount > 0) Utils.delete(directory.toFile());
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("reason", e).log("cannot delete the links to Parquet copies");
        }
    }

    private List<CopiesRequest.Entry> ask(CopiesRequest request) {
        try {
            return node.apply(request).files();
        } catch (Failure e) {
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("a query reads the log instead of Parquet copies");
            return List.of();
        }
    }

    private synchronized boolean isFirstReport(SourceTopic topic) {
        return reported.add(topic.id());
    }

    private synchronized Optional<Borrowed> borrow(Path path, CopiesRequest.Entry entry) {
        Borrowed known = borrowed.get(path);
        if (known != null || isClosed) return Optional.ofNullable(known);
        Path link = directory.resolve(linkCount++ + ".parquet");
        try {
            if (linkCount == 1) Files.createDirectories(directory);
            Files.createLink(link, path);
        } catch (NoSuchFileException replacedMeanwhile) {
            return Optional.empty();
        } catch (IOException e) {
            if (linkCount == 1)
                LOG.atWarn()
                        .addKeyValue("reason", e)
                        .log("cannot create a hard link to a Parquet copy; reading the log");
            return Optional.empty();
        }
        if (!TopicFiles.isUnchanged(link, entry.file(), entry.modifiedNs())) return Optional.empty();
        try {
            // A disk changes no attribute when it rots, so whatever has to come from there is verified again.
            if (!Checksums.isCached(link)
                    && Checksums.crc32c(link) != entry.file().crc32c()) throw new IOException("wrong checksum");
            Borrowed added = new Borrowed(link, entry, FileContents.beside(path));
            borrowed.put(path, added);
            return Optional.of(added);
        } catch (IOException damagedOrReplaced) {
            touch(link);
            return Optional.empty();
        }
    }

    /// A link shares its modification time with the node's file.
    private static void touch(Path link) {
        try {
            Files.setLastModifiedTime(
                    link,
                    FileTime.from(Files.getLastModifiedTime(link).toInstant().plusSeconds(1)));
        } catch (IOException _) {
            // The node cannot read the file's attributes either, and so verifies it.
        }
    }
}
