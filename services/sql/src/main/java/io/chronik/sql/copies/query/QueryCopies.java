package io.chronik.sql.copies.query;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.storage.StorageStatus.Use;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.history.LogFacts;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.sql.copies.disk.Checksums;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.disk.VerifiedFile;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.table.IcebergUse;
import io.chronik.sql.table.TableCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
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
    private final Function<IcebergFiles.Request, IcebergFiles> iceberg;

    // Guarded by this object's monitor.
    private final Map<Path, Borrowed> borrowed = new HashMap<>();
    private final Map<Path, VerifiedFile> links = new HashMap<>();
    private final Set<Uuid> reported = new HashSet<>();
    private int linkCount;
    private boolean isClosed;

    private record Borrowed(Path link, FileContents contents) {}

    /// Does no I/O.
    ///
    /// @param sqlDirectory the node's `sql/`
    /// @param icebergTopics the ids of the query's topics that have an Iceberg table
    public QueryCopies(Path sqlDirectory, ChildAccess access, Set<Uuid> icebergTopics) {
        this(
                sqlDirectory,
                Path.of(System.getProperty("java.io.tmpdir")),
                request -> send(access, CopiesRequest.EXTENSION, request),
                request -> icebergTopics.contains(request.topicId())
                        ? send(access, IcebergFiles.EXTENSION, request)
                        : IcebergFiles.NONE);
    }

    /// @param temporary a directory on the file system of `sqlDirectory`
    public QueryCopies(
            Path sqlDirectory,
            Path temporary,
            Function<CopiesRequest, CopiesRequest.Found> node,
            Function<IcebergFiles.Request, IcebergFiles> iceberg) {
        this.iceberg = iceberg;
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
    public List<Replacement> replace(ScannedTopic topic, List<PartitionRange> ranges, Use use) {
        Path copies = TopicFiles.directory(sqlDirectory, topic.id());
        if (ranges.isEmpty() || !Files.isDirectory(copies)) return List.of();
        Map<Integer, List<PartitionRange>> byPartition =
                ranges.stream().collect(Collectors.groupingBy(PartitionRange::partition));
        CopyReads reads = new CopyReads(use);
        boolean lacksColumns = false;
        for (CopiesRequest.Entry entry : ask(new CopiesRequest.FindCopies(topic.id(), ranges))) {
            CopyFile file = entry.file();
            Optional<Borrowed> found = borrow(TopicFiles.path(copies, entry.partition(), file), entry);
            if (found.isEmpty()) continue;
            boolean isUsable = reads.isUsable(found.get().contents());
            lacksColumns |= !isUsable || !reads.hasColumns(found.get().contents());
            if (!isUsable) continue;
            for (PartitionRange range : byPartition.getOrDefault(entry.partition(), List.of())) {
                PartitionRange part = range.from(file.start()).before(file.end());
                if (!part.isEmpty())
                    reads.add(found.get().link(), file, found.get().contents(), part);
            }
        }
        if (lacksColumns && isFirstReport(topic)) {
            var _ = ask(new CopiesRequest.CheckColumns(topic.id()));
        }
        return reads.replacements();
    }

    @Override
    public List<Replacement> replaceFromIceberg(ScannedTopic topic, List<PartitionRange> ranges, IcebergUse use) {
        if (ranges.isEmpty() || !IcebergReads.isPossible(use)) return List.of();
        IcebergFiles table = ask(iceberg, new IcebergFiles.Request(topic.id(), ranges), IcebergFiles.NONE);
        IcebergReads reads = new IcebergReads(use, table);
        if (!reads.isUsable()) return List.of();
        Path cache = sqlDirectory
                .resolveSibling(IcebergFiles.DIRECTORY)
                .resolve(topic.id().toString());
        List<Path> whole = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        for (IcebergFiles.CachedFile file : table.files()) {
            Optional<Path> link = link(
                    new VerifiedFile(cache.resolve(file.name()), file.sizeBytes(), file.crc32c(), file.modifiedNs()));
            // Any range can have rows in this file.
            if (link.isEmpty()) return List.of();
            (file.isWhole() ? whole : others).add(link.get());
        }
        return List.of(reads.replacement(whole, others));
    }

    @Override
    public List<LogFacts> logs(ScannedTopic topic, List<Integer> partitions) {
        try {
            return node.apply(new CopiesRequest.DescribeLogs(topic.id(), partitions))
                    .logs()
                    .orElse(List.of());
        } catch (Failure _) {
            // The query finds everything itself.
            return List.of();
        }
    }

    /// @throws Failure if a file has changed since the query took it
    public synchronized void requireIntact() {
        if (links.values().stream().anyMatch(link -> link.ifIntact().isEmpty()))
            throw new Failure("a Parquet copy was damaged while the query read it; run the query again");
    }

    /// Makes the node verify the files before any query reads them again. Call it if DuckDB could not read one.
    public synchronized void suspect() {
        links.values().forEach(link -> touch(link.path()));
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
        return ask(node, request, CopiesRequest.Found.NONE).files();
    }

    private static <Q, A> A ask(Function<Q, A> service, Q request, A fallback) {
        try {
            return service.apply(request);
        } catch (Failure e) {
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("a query reads the log instead of Parquet copies");
            return fallback;
        }
    }

    private static <Q, A> A send(ChildAccess access, Extension<Q, A> extension, Q request) {
        try (var client = new ExtensionClient(access.clientProperties(), TIMEOUT_MS)) {
            return client.send(extension, request);
        }
    }

    private synchronized boolean isFirstReport(ScannedTopic topic) {
        return reported.add(topic.id());
    }

    private synchronized Optional<Borrowed> borrow(Path path, CopiesRequest.Entry entry) {
        Borrowed known = borrowed.get(path);
        if (known != null) return Optional.of(known);
        Optional<Path> link = link(
                new VerifiedFile(path, entry.file().sizeBytes(), entry.file().crc32c(), entry.modifiedNs()));
        if (link.isEmpty()) return Optional.empty();
        try {
            Borrowed added = new Borrowed(link.get(), FileContents.beside(path));
            borrowed.put(path, added);
            return Optional.of(added);
        } catch (IOException damagedOrReplaced) {
            links.remove(path);
            touch(link.get());
            return Optional.empty();
        }
    }

    private synchronized Optional<Path> link(VerifiedFile file) {
        VerifiedFile known = links.get(file.path());
        if (known != null || isClosed) return Optional.ofNullable(known).map(VerifiedFile::path);
        Path link = directory.resolve(linkCount++ + ".parquet");
        try {
            if (linkCount == 1) Files.createDirectories(directory);
            Files.createLink(link, file.path());
        } catch (NoSuchFileException replacedMeanwhile) {
            return Optional.empty();
        } catch (IOException e) {
            if (linkCount == 1)
                LOG.atWarn()
                        .addKeyValue("reason", e)
                        .log("cannot create a hard link to a Parquet copy; reading the log");
            return Optional.empty();
        }
        var linked = new VerifiedFile(link, file.sizeBytes(), file.crc32c(), file.modifiedNs());
        if (!linked.isUnchanged()) return Optional.empty();
        try {
            // A disk changes no attribute when it rots, so whatever has to come from there is verified again.
            if (!Checksums.isCached(link) && Checksums.crc32c(link) != file.crc32c())
                throw new IOException("wrong checksum");
            links.put(file.path(), linked);
            return Optional.of(link);
        } catch (IOException damaged) {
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
