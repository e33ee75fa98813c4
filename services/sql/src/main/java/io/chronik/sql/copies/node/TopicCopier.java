package io.chronik.sql.copies.node;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.bucket.BucketLayout;
import io.chronik.sql.copies.bucket.TopicObjects;
import io.chronik.sql.copies.child.WrittenFile;
import io.chronik.sql.copies.disk.CacheStarts;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.BucketPlanner;
import io.chronik.sql.copies.plan.CachePlanner;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.copies.plan.CopyPlanner;
import io.chronik.sql.copies.plan.LayoutRefresh;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.TailSchedule;
import io.chronik.sql.copies.query.CopiesRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps one topic's local files, and the objects of the partitions that this node leads, in step with the log. One
/// thread calls [#round]; the other methods are thread-safe.
final class TopicCopier {
    /// An interval in multiples of the settling time: how often the files' attributes and the topic's columns are
    /// checked at most.
    private static final int CHECK_INTERVAL = 5;

    private static final long MIN_FILE_BYTES = 1 << 20;

    private static final String WORK = "writing Parquet copies";

    private final CopyContext context;
    private final TopicFiles files;
    private final CacheStarts starts;
    private final FileChecks checks;
    private final SchemaChecks schemas;
    private final Optional<TopicObjects> objects;
    private final Failures<Integer> writes;
    private final Failures<Integer> uploads;
    private final Map<Integer, TailSchedule> schedules = new HashMap<>();
    /// Keyed by partition: the files that were written again for their schemas, and whose objects have not gone yet.
    private final Map<Integer, List<CopyFile>> decodedAgain = new ConcurrentHashMap<>();

    private final LayoutRefresh refresh = new LayoutRefresh();
    private final LayoutRefresh evictedRefresh = new LayoutRefresh();
    private final AtomicBoolean doubtsColumns = new AtomicBoolean();
    private volatile ScannedTopic topic;
    private volatile Map<Integer, LeaderLog> lastLogs = Map.of();
    private volatile OptionalLong layout = OptionalLong.empty();
    /// Shrinks if the records need too much memory.
    private volatile long fileBytes;

    private long nextColumnCheckMs = Long.MIN_VALUE;

    TopicCopier(CopyContext context, Path sqlDirectory, ScannedTopic topic) throws IOException {
        this.context = context;
        this.topic = topic;
        fileBytes = context.maxFileBytes();
        CopyContext.Counters counters = context.counters();
        Path directory = TopicFiles.directory(sqlDirectory, topic.id());
        files = TopicFiles.open(directory, topic.name(), counters.damagedFiles()::increment);
        starts = new CacheStarts(directory, context.cache().limitBytes());
        checks = new FileChecks(files, context.clockMs(), CHECK_INTERVAL * context.settleMs());
        schemas = new SchemaChecks(context, files);
        objects = context.store().map(store -> new TopicObjects(store, new BucketLayout(topic.name(), topic.id())));
        String copies = " the Parquet copies of " + topic.name() + "-";
        writes = new Failures<>(index -> "write" + copies + index, context.clockMs(), counters.failures()::increment);
        uploads = new Failures<>(index -> "upload" + copies + index, context.clockMs(), counters.failures()::increment);
        context.cache().add(topic.id(), files, starts, this::lastStableOffset);
    }

    /// Writes and uploads at most one file for each partition, and returns whether anything has changed.
    ///
    /// @param isWanted false once the round should end early
    boolean round(ScannedTopic current, BooleanSupplier isWanted) throws IOException {
        topic = current;
        Map<Integer, LeaderLog> logs = context.leadership().logs(current.id(), current.partitions());
        lastLogs = logs;
        for (LeaderLog log : logs.values()) {
            files.deleteIf(log.partition(), file -> !log.matches(file));
            boolean wasTruncated = starts.of(log.partition()) > log.highWatermark();
            if (wasTruncated) starts.forget(log.partition());
        }
        // Twice what a write needs, so that the cache does not start and stop with each file.
        if (context.cache().hasRoomFor(2 * localFileBytes())) starts.onRoom();
        checks.scrub(current.partitions());
        schemas.runIfDue(current.name());
        refresh.update(files.all(), context.nowMs());
        objects.ifPresent(bucket -> evictedRefresh.update(evictedObjects(bucket), context.nowMs()));
        boolean hasChanged = false;
        for (LeaderLog log : logs.values()) {
            if (!isWanted.getAsBoolean()) break;
            hasChanged |= writes.attempt(log.partition(), () -> writeNext(log));
            if (objects.isPresent() && isLeader(log))
                hasChanged |= uploads.attempt(log.partition(), () -> uploadNext(objects.get(), log));
            else {
                uploads.forget(log.partition());
                decodedAgain.remove(log.partition());
            }
        }
        files.deleteUnfinished();
        starts.saveIfChanged();
        return hasChanged;
    }

    /// The files that a query may read for these ranges.
    List<CopiesRequest.Entry> find(List<PartitionRange> ranges) {
        Map<Integer, List<PartitionRange>> wanted = ranges.stream()
                .filter(range -> !files.of(range.partition()).isEmpty())
                .collect(Collectors.groupingBy(PartitionRange::partition));
        Map<Integer, List<CopyFile>> matching = new TreeMap<>();
        context.leadership().logs(topic.id(), wanted.keySet()).forEach((partition, log) -> {
            List<PartitionRange> own = wanted.getOrDefault(partition, List.of());
            matching.put(
                    partition,
                    matching(log).stream()
                            .filter(file -> own.stream().anyMatch(range -> file.overlaps(range.start(), range.end())))
                            .toList());
        });
        return checks.intact(matching);
    }

    void doubtColumns() {
        doubtsColumns.set(true);
        schemas.doubt();
    }

    /// The logs as of the last round.
    Map<Integer, LeaderLog> lastLogs() {
        return lastLogs;
    }

    CopyStatus status(Map<Integer, LeaderLog> logs, int partitionCount) {
        long lag = 0;
        long bucketLag = 0;
        long evictedOffsets = 0;
        boolean isSettled = logs.size() == partitionCount && !doubtsColumns.get() && decodedAgain.isEmpty();
        for (LeaderLog log : logs.values()) {
            List<CopyFile> matching = matching(log);
            List<CopyFile> current =
                    matching.stream().filter(this::hasCurrentLayout).toList();
            PartitionRange cached = cachedUpTo(log.partition(), log.stableOffset());
            long evicted = CopyPlanner.lag(matching, log) - CopyPlanner.lag(matching, log, cached.start());
            evictedOffsets += evicted;
            lag += CopyPlanner.lag(current, log) - evicted;
            isSettled &= CopyPlanner.next(current, log, cached, localFileBytes() / 2, schemas::isOutdated)
                            .isEmpty()
                    && current.size() == files.of(log.partition()).size();
            if (objects.isEmpty() || !isLeader(log)) continue;
            List<CopyFile> known = objects.get().known(log);
            bucketLag += BucketPlanner.lag(known, log);
            isSettled &= BucketPlanner.next(
                            known, current, log, layout, evicted(log, object -> !hasCurrentLayout(object)))
                    .isEmpty();
        }
        List<CopyFile> all = files.all();
        return new CopyStatus(
                topic.name(),
                isSettled,
                all.size(),
                CachePlanner.sizeBytes(all),
                lag,
                bucketLag,
                problems(0),
                evictedOffsets);
    }

    /// What has been failing for at least `minMs`.
    List<String> problems(long minMs) {
        return Stream.of(writes, uploads)
                .flatMap(each -> each.oldest(minMs).stream())
                .toList();
    }

    private boolean writeNext(LeaderLog log) throws IOException {
        int partition = log.partition();
        long nowMs = context.nowMs();
        long dueOffset = schedules
                .computeIfAbsent(partition, _ -> new TailSchedule(context.settleMs()))
                .dueOffset(log, nowMs);
        if (context.cache().limitBytes() == 0) starts.raise(partition, dueOffset);
        else if (!context.cache().hasRoomFor(localFileBytes())) starts.raiseForRoom(partition, dueOffset);
        Optional<CopyPlanner.Write> next = CopyPlanner.next(
                files.of(partition), log, cachedUpTo(partition, dueOffset), localFileBytes() / 2, this::isOutdated);
        if (next.isEmpty()) {
            if (!doubtsColumns.get() || nowMs < nextColumnCheckMs) return false;
            nextColumnCheckMs = nowMs + CHECK_INTERVAL * context.settleMs();
            write(log, new PartitionRange(partition, log.stableOffset(), log.stableOffset()), 0, files.unfinished());
            return true;
        }
        PartitionRange range = next.get().range();
        WrittenFile written =
                write(log, range, next.get().mayEndEarly() ? localFileBytes() : Long.MAX_VALUE, files.unfinished());
        CopyFile file = written.describe(range.start(), log.originAt(range.start()));
        if (isStillValid(file, log)) {
            // The bucket's planner replaces an object only for another layout.
            if (BucketPlanner.overlapping(files.of(partition), file.start(), file.end()).stream()
                    .anyMatch(old -> schemas.isOutdated(old) && old.layout() == file.layout()))
                decodedAgain.computeIfAbsent(partition, _ -> new ArrayList<>()).add(file);
            files.publish(partition, file, written.contents(), context.nowMs());
            schemas.onWritten(file);
        }
        context.cache().trim();
        return true;
    }

    private boolean uploadNext(TopicObjects bucket, LeaderLog log) throws IOException {
        List<CopyFile> stored = bucket.list(log, context.nowMs());
        if (log.partition() == 0) bucket.deleteBeyond(topic.partitionCount(), log.leaderEpoch());
        List<CopyFile> decoded = decodedAgain.getOrDefault(log.partition(), List.of());
        List<CopyFile> outdated = stored.stream()
                .filter(object -> decoded.stream().anyMatch(file -> file.overlaps(object.start(), object.end())))
                .toList();
        if (!outdated.isEmpty()) {
            bucket.delete(log.partition(), outdated);
            return true;
        }
        decodedAgain.remove(log.partition());
        Optional<BucketPlanner.Step> next =
                BucketPlanner.next(stored, matching(log), log, layout, evicted(log, evictedRefresh::isOutdated));
        if (next.isEmpty() || !isLeader(log)) return false;
        switch (next.get()) {
            case BucketPlanner.Delete(List<CopyFile> wrong) -> bucket.delete(log.partition(), wrong);
            case BucketPlanner.Upload upload -> upload(bucket, log, upload.range());
            case BucketPlanner.Copy(CopyPlanner.Write write) -> copy(bucket, log, write);
        }
        return true;
    }

    private void upload(TopicObjects bucket, LeaderLog log, PartitionRange range) throws IOException {
        int partition = log.partition();
        Optional<CopyFile> local = matching(log).stream()
                .filter(each -> each.start() == range.start() && each.end() == range.end())
                .findFirst();
        if (local.isEmpty()) copy(bucket, log, new CopyPlanner.Write(range, false));
        else if (!checks.intact(Map.of(partition, List.of(local.get()))).isEmpty())
            replace(bucket, log, local.get(), files.path(partition, local.get()));
    }

    /// Writes a file only for the object store.
    private void copy(TopicObjects bucket, LeaderLog log, CopyPlanner.Write write) throws IOException {
        long start = write.range().start();
        Path path = files.unfinished();
        CopyFile file = write(log, write.range(), write.mayEndEarly() ? fileBytes : Long.MAX_VALUE, path)
                .describe(start, log.originAt(start));
        if (isStillValid(file, log)) replace(bucket, log, file, path);
    }

    private void replace(TopicObjects bucket, LeaderLog log, CopyFile file, Path path) {
        int partition = log.partition();
        if (!isLeader(log)) return;
        bucket.delete(partition, BucketPlanner.overlapping(bucket.known(log), file.start(), file.end()));
        bucket.put(partition, file, path);
        // The next leader may have listed the objects already, and would upload these offsets again.
        if (!isLeader(log)) bucket.delete(partition, List.of(file));
    }

    /// @param maxBytes of the log, or `Long.MAX_VALUE` if the file must have the whole range
    private WrittenFile write(LeaderLog log, PartitionRange range, long maxBytes, Path path) {
        int factor = CopyCache.FILE_BYTES_PER_LOG_BYTE;
        boolean isWhole = maxBytes == Long.MAX_VALUE;
        long roomBytes = isWhole
                ? Math.max(MIN_FILE_BYTES, 2 * replacedBytes(log, range))
                : context.room().pieceBytes(factor * MIN_FILE_BYTES, factor * maxBytes);
        WrittenFile written;
        try (var _ = context.room().claim(WORK, roomBytes)) {
            written = context.writer()
                    .write(topic, range, isWhole ? maxBytes : Math.min(maxBytes, roomBytes / factor), path);
        } catch (Failure e) {
            if (e.getCause() instanceof CopyWriter.OutOfMemory && fileBytes > MIN_FILE_BYTES)
                fileBytes = Math.max(MIN_FILE_BYTES, fileBytes / 4);
            throw e;
        }
        context.counters().writtenBytes().add(written.sizeBytes());
        refresh.onLayout(written.layout());
        evictedRefresh.onLayout(written.layout());
        layout = refresh.layout();
        doubtsColumns.set(false);
        return written;
    }

    /// The size of the files or objects that have the range now.
    private long replacedBytes(LeaderLog log, PartitionRange range) {
        return Stream.concat(Stream.of(files.of(log.partition())), objects.map(bucket -> bucket.known(log)).stream())
                .mapToLong(some -> CachePlanner.sizeBytes(BucketPlanner.overlapping(some, range.start(), range.end())))
                .max()
                .orElse(0);
    }

    /// Whether all of the file was read from the log that `before` describes.
    private boolean isStillValid(CopyFile file, LeaderLog before) {
        LeaderLog after = context.leadership()
                .logs(topic.id(), List.of(before.partition()))
                .get(before.partition());
        if (file.start() >= file.end()) throw new Failure("no batch was read at offset " + file.start());
        if (after == null) throw new Failure("its leader does not respond");
        return after.leaderEpoch() == before.leaderEpoch() && after.matches(file);
    }

    private PartitionRange cachedUpTo(int partition, long end) {
        return new PartitionRange(partition, starts.of(partition), end);
    }

    private BucketPlanner.Evicted evicted(LeaderLog log, Predicate<CopyFile> isOutdated) {
        return new BucketPlanner.Evicted(starts.of(log.partition()), fileBytes / 2, isOutdated);
    }

    private List<CopyFile> evictedObjects(TopicObjects bucket) {
        return lastLogs.values().stream()
                .flatMap(log -> BucketPlanner.overlapping(bucket.known(log), 0, starts.of(log.partition())).stream())
                .toList();
    }

    private long lastStableOffset(int partition) {
        LeaderLog log = lastLogs.get(partition);
        return log == null ? 0 : log.stableOffset();
    }

    private long localFileBytes() {
        return Math.min(fileBytes, context.cache().maxFileBytes());
    }

    /// Files of another layout wait for a pass of the [LayoutRefresh].
    private boolean isOutdated(CopyFile file) {
        return refresh.isOutdated(file) || (schemas.isOutdated(file) && hasCurrentLayout(file));
    }

    private boolean hasCurrentLayout(CopyFile file) {
        return layout.orElse(file.layout()) == file.layout();
    }

    private List<CopyFile> matching(LeaderLog log) {
        return files.of(log.partition()).stream().filter(log::matches).toList();
    }

    private boolean isLeader(LeaderLog log) {
        return context.leadership().isLocal(topic.id(), log);
    }
}
