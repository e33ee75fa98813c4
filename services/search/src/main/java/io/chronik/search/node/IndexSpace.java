package io.chronik.search.node;

import io.chronik.log.disk.DiskFull;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUser;
import io.chronik.log.space.Writer;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.DiskRoom;
import io.chronik.search.protocol.IndexSpec;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stands between a node's indexes and the owner of its disk: it says what they may write, and gives up whole indexes
/// as a last resort. It goes by the directory, so the indexes of an earlier run count. Thread-safe.
final class IndexSpace implements SpaceUser {
    private static final Logger LOG = LoggerFactory.getLogger(IndexSpace.class);

    private static final long MIN_GROWTH_BYTES = 1 << 20;

    /// The child deletes an index, because it has the files mapped. After this time, the node does.
    private static final long CHILD_DELETION_MS = 10_000;

    private record Deleted(long sizeBytes, long atMs) {}

    private final DiskSpace space;
    private final Path root;
    private final LongSupplier clockMs;
    private final BooleanSupplier isChildRunning;
    private final Runnable onDeleted;

    // By the name of the directory, which is the topic's id.
    private final Map<String, Deleted> deleted = new ConcurrentHashMap<>();

    /// The former sizes of the indexes that are being rebuilt.
    private final Map<String, Long> rebuilding = new ConcurrentHashMap<>();

    /// @param root has a directory for each index
    /// @param onDeleted causes the next assignment
    IndexSpace(DiskSpace space, Path root, LongSupplier clockMs, BooleanSupplier isChildRunning, Runnable onDeleted) {
        this.space = space;
        this.root = root;
        this.clockMs = clockMs;
        this.isChildRunning = isChildRunning;
        this.onDeleted = onDeleted;
    }

    /// Returns those of `wanted` that the node may have. A deleted index returns when its former size fits.
    List<IndexSpec> admit(List<IndexSpec> wanted) {
        Set<String> names = wanted.stream().map(IndexSpace::nameOf).collect(Collectors.toSet());
        rebuilding.keySet().retainAll(names);
        deleted.keySet().removeIf(name -> !names.contains(name) && !Files.exists(root.resolve(name)));
        deleted.entrySet().stream()
                .filter(each -> names.contains(each.getKey()))
                .min(Comparator.comparingLong(each -> each.getValue().sizeBytes()))
                .ifPresent(smallest ->
                        rebuildIfRoom(smallest.getKey(), smallest.getValue().sizeBytes()));
        return wanted.stream()
                .filter(spec -> !deleted.containsKey(nameOf(spec)))
                .toList();
    }

    private void rebuildIfRoom(String name, long sizeBytes) {
        long promisedBytes = rebuilding.entrySet().stream()
                .filter(each -> !deleted.containsKey(each.getKey()))
                .mapToLong(each -> Math.max(0, each.getValue() - sizeBytes(each.getKey())))
                .sum();
        long neededBytes = promisedBytes + sizeBytes + minGrowthBytes();
        if (!require("rebuilding a search index", neededBytes, growthBytes())) return;
        rebuilding.put(name, sizeBytes);
        deleted.remove(name);
    }

    DiskRoom room() {
        SpaceLimits limits = space.limits();
        if (limits.totalBytes() == 0) return DiskRoom.UNLIMITED;
        long growthBytes = growthBytes();
        long lackingBytes = minGrowthBytes() - growthBytes;
        return new DiskRoom(
                lackingBytes > 0 ? 0 : growthBytes,
                mergeBytes(),
                limits.maxSegmentBytes(),
                lackingBytes > 0
                        ? Optional.of("It is paused until the node has " + DiskSpace.text(lackingBytes)
                                + " more free disk space.")
                        : Optional.empty());
    }

    /// The child has reported on `specs`.
    void onReport(List<IndexSpec> specs, List<IndexStatus> statuses) {
        Set<String> ready = statuses.stream()
                .filter(status -> status.state() == IndexStatus.State.READY)
                .map(IndexStatus::topic)
                .collect(Collectors.toSet());
        for (IndexSpec spec : specs) if (ready.contains(spec.topic())) rebuilding.remove(nameOf(spec));
        if (statuses.stream().anyMatch(status -> status.lagOffsets() > 0)) {
            var _ = require("search indexing", minGrowthBytes(), growthBytes());
        }
    }

    /// Makes the merge that has lacked `bytes`, if any, count as waiting.
    void onMergeRefused(long bytes) {
        if (bytes == 0) return;
        var _ = require("merging a search index", bytes, mergeBytes());
    }

    /// It leaves a reserve, because buffered documents are still written after a pause.
    private long growthBytes() {
        return Math.min(
                space.roomBytes(Writer.SEARCH_INDEX),
                mergeBytes() - space.limits().reserveBytes());
    }

    /// An index must not take the disk to a mark for which it is deleted: its own, or that of a later kind.
    private long mergeBytes() {
        return space.harmlessBytes() - space.limits().reserveBytes();
    }

    /// Why the node has no copy of the index, if it has given that up.
    Optional<String> absence(IndexSpec spec) {
        return Optional.ofNullable(deleted.get(nameOf(spec)))
                .map(index -> "the index was deleted because the disk was nearly full. It is rebuilt when its "
                        + DiskSpace.text(index.sizeBytes()) + " fit above the node's reserves; `chronik node disk`"
                        + " shows how much must be free");
    }

    @Override
    public long sizeBytes() {
        return sizes().values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public long yieldableBytes(SpaceLimits limits) {
        return yieldable().values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public long minFreeBytes(SpaceLimits limits) {
        return limits.lastResortBytes();
    }

    /// Deletes one index. It is called again if that is not enough.
    @Override
    public void free(long bytes) {
        Map<String, Long> sizes = yieldable();
        // One that the child has failed to delete comes first.
        Optional<String> overdue =
                sizes.keySet().stream().filter(deleted::containsKey).findFirst();
        overdue.or(() -> choose(sizes, bytes)).ifPresent(name -> {
            long formerBytes = Math.max(sizeBytes(name), rebuilding.getOrDefault(name, 0L));
            if (deleted.putIfAbsent(name, new Deleted(formerBytes, clockMs.getAsLong())) == null)
                LOG.atWarn()
                        .addKeyValue("topicId", name)
                        .log("deleting a search index, because the disk is nearly full");
            if (overdue.isPresent() || !isChildRunning.getAsBoolean())
                Utils.closeQuietly(() -> Utils.delete(root.resolve(name).toFile()), "a search index");
            onDeleted.run();
        });
    }

    @Override
    public boolean isFreeing() {
        return deleted.keySet().stream().anyMatch(name -> isLeftToChild(name) && sizeBytes(name) > 0);
    }

    /// The smallest index that frees `bytes`, or else the largest.
    static Optional<String> choose(Map<String, Long> sizes, long bytes) {
        return sizes.entrySet().stream()
                .filter(each -> each.getValue() >= bytes)
                .min(Map.Entry.comparingByValue())
                .or(() -> sizes.entrySet().stream().max(Map.Entry.comparingByValue()))
                .map(Map.Entry::getKey);
    }

    private Map<String, Long> yieldable() {
        Map<String, Long> sizes = sizes();
        sizes.entrySet().removeIf(each -> each.getValue() == 0 || isLeftToChild(each.getKey()));
        return sizes;
    }

    private boolean isLeftToChild(String name) {
        Deleted index = deleted.get(name);
        return index != null && clockMs.getAsLong() - index.atMs() < CHILD_DELETION_MS;
    }

    private Map<String, Long> sizes() {
        Map<String, Long> sizes = new TreeMap<>();
        list(root).map(File::getName).forEach(name -> sizes.put(name, sizeBytes(name)));
        return sizes;
    }

    private long sizeBytes(String name) {
        return list(root.resolve(name)).mapToLong(File::length).sum();
    }

    /// With less room, an index would pause and resume with each read.
    private long minGrowthBytes() {
        return Math.max(MIN_GROWTH_BYTES, space.limits().reserveBytes() / 4);
    }

    /// Whether `bytes` fit into `roomBytes`. If not, the owner frees the difference where that loses nothing.
    private boolean require(String work, long bytes, long roomBytes) {
        try {
            space.require(Writer.BACKGROUND, work, bytes - roomBytes + space.roomBytes(Writer.BACKGROUND));
            return true;
        } catch (DiskFull _) {
            return false;
        }
    }

    private static Stream<File> list(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null ? Stream.empty() : Stream.of(files);
    }

    private static String nameOf(IndexSpec spec) {
        return spec.topicId().toString();
    }
}
