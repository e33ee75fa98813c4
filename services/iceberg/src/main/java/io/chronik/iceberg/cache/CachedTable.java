package io.chronik.iceberg.cache;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.disk.VerifiedFile;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.query.IcebergFiles;
import io.chronik.sql.process.OwnFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Keeps the files of a topic's table in a directory, as far as the log has their records too. One thread changes it,
/// and any may call [#find] and [#free].
public final class CachedTable {
    private final CommitContext node;
    private final Path directory;

    /// Keyed by key.
    private final Map<String, CachedVersion.LocalFile> files = new HashMap<>();

    /// Tells a refresh that its limit is out of date.
    private final AtomicLong evictions = new AtomicLong();

    private Job.@Nullable ListFiles lastJob;
    private volatile @Nullable CachedVersion cached;

    public CachedTable(CommitContext node, Path directory) {
        this.node = node;
        this.directory = directory;
    }

    /// Needs neither the store nor the child. It is right however old the cached version is.
    ///
    /// @param logs asks the leaders
    public IcebergFiles find(IcebergFiles.Request request, Supplier<Collection<LeaderLog>> logs) {
        CachedVersion version = cached;
        return version == null
                ? IcebergFiles.NONE
                : version.select(request.ranges(), node.originOf(request.topicId()), logs.get());
    }

    /// Follows the table's current version. Blocks, and can throw a `Failure` or a `TableStopped`.
    ///
    /// @param logs asks the leaders
    public void refresh(ScannedTopic topic, String table, Supplier<Collection<LeaderLog>> logs, LongSupplier limitBytes)
            throws IOException {
        long evictionsBefore = evictions.get();
        long maxBytes = limitBytes.getAsLong();
        Optional<TableVersion> head =
                maxBytes > 0 ? node.catalog().head(table).flatMap(Head::version) : Optional.empty();
        List<PartitionRange> ranges = head.map(
                        version -> CachedVersion.exactRanges(version.state(), node.originOf(topic.id()), logs.get()))
                .orElse(List.of());
        if (ranges.isEmpty()) {
            clear();
            return;
        }
        // Only writers have a term.
        var keys = new TableKeys(node.catalog().store().url(), table, "");
        var job = new Job.ListFiles(keys, topic, head.orElseThrow(), ranges, maxBytes);
        if (isCurrent(job)) return;
        lastJob = null;
        var listed = (ChildCall.FilesListed) node.run(job);
        // First, to stay within the limit. A query that misses a file meanwhile reads the log.
        for (String key : List.copyOf(files.keySet())) {
            if (!listed.sizesBytes().containsKey(key)) delete(key);
        }
        for (var file : listed.sizesBytes().entrySet()) {
            if (evictions.get() != evictionsBefore) return;
            files.put(file.getKey(), load(keys, file.getKey(), file.getValue()));
        }
        List<PartitionRange> inexact = files.values().stream()
                .flatMap(file -> file.rows().inexact().stream())
                .toList();
        List<CachedVersion.LocalFile> oldestFirst = files.values().stream()
                .sorted(Comparator.comparingLong(
                        file -> file.rows().spans().getFirst().range().start()))
                .toList();
        cached =
                new CachedVersion(job.version().state(), PartitionRange.without(listed.ranges(), inexact), oldestFirst);
        lastJob = job;
    }

    /// What it has on the disk.
    public long sizeBytes() {
        return OwnFiles.sizeBytes(OwnFiles.below(directory));
    }

    /// Deletes the oldest files that no query is reading, and returns how much that has freed. Until the next refresh,
    /// a query that needs one of them reads the log.
    public long free(long bytes) {
        CachedVersion version = cached;
        Stream<Path> oldestFirst = version == null
                ? Stream.empty()
                : version.files().stream().map(local -> local.file().path());
        long freedBytes = OwnFiles.delete(
                Stream.concat(oldestFirst, OwnFiles.below(directory)).toList(), bytes);
        if (freedBytes > 0) evictions.incrementAndGet();
        return freedBytes;
    }

    public void clear() throws IOException {
        cached = null;
        lastJob = null;
        files.clear();
        Utils.delete(directory.toFile());
    }

    /// The limit changes all the time, which alone must not keep the child running.
    private boolean isCurrent(Job.ListFiles job) {
        return lastJob != null
                && lastJob.version().equals(job.version())
                && lastJob.ranges().equals(job.ranges())
                && sizeBytes() <= job.maxBytes()
                && job.maxBytes() / 2 < lastJob.maxBytes()
                && files.values().stream().allMatch(local -> local.file().isUnchanged());
    }

    private CachedVersion.LocalFile load(TableKeys keys, String key, long sizeBytes) throws IOException {
        Optional<CachedVersion.LocalFile> kept = Optional.ofNullable(files.get(key))
                .flatMap(known -> known.file().ifIntact().map(file -> new CachedVersion.LocalFile(file, known.rows())));
        if (kept.isPresent()) return kept.get();
        delete(key);
        Files.createDirectories(directory);
        Path path = pathOf(key);
        try {
            var _ = node.catalog().store().call(new StoreCall.Download(key, path.toString(), sizeBytes));
            VerifiedFile file = VerifiedFile.verify(
                            path, TableKeys.crc32cOf(key).orElseThrow())
                    .orElseThrow(() -> new Failure(keys.urlOf(key) + " is damaged: its checksum is wrong"));
            return new CachedVersion.LocalFile(
                    file, (ChildCall.FileInspected) node.run(new Job.InspectFile(keys, path.toString())));
        } catch (RuntimeException e) {
            delete(key);
            throw e;
        }
    }

    private void delete(String key) throws IOException {
        Files.deleteIfExists(pathOf(key));
        files.remove(key);
    }

    private Path pathOf(String key) {
        return directory.resolve(key.substring(key.lastIndexOf('/') + 1));
    }
}
