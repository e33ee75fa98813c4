package io.chronik.tiers.collect;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.store.Stores;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The objects that are in use, by store. Filled once, on the collector's lane.
final class Marks {
    private final Steps steps;
    private final Stores stores;
    private final String ownUrl;
    private final SortedMap<String, IdSet> byUrl = new TreeMap<>();

    /// Keyed by the id of a manifest or page: the offset from which its segments are marked. Backup points share most.
    private final Map<Long, Long> markedFrom = new HashMap<>();

    /// Keyed by directory: the offsets from the log start on that a tiered partition has no segment for.
    private final Map<String, List<Range>> uncovered = new HashMap<>();

    /// The ids in this cluster's store that its topics refer to, or that other clusters have pinned.
    private final IdSet ofTopics = new IdSet();

    private final IdSet pinned = new IdSet();
    private List<Takeover> takeovers = List.of();

    /// A missing manifest may have listed any object up to this generation.
    private long unknownGeneration = -1;

    private record Range(long startOffset, long endOffset) {}

    private record Root(String directory, RemoteLog log) {}

    Marks(Steps steps, Stores stores) {
        this.steps = steps;
        this.stores = stores;
        this.ownUrl = stores.own().map(ObjectStore::url).orElse("");
    }

    /// Marks what the live and the trashed topics refer to.
    CompletableFuture<Void> addImage(ClusterImage image) {
        List<Root> roots = new ArrayList<>();
        image.tiers()
                .logs()
                .forEach((topicId, logs) -> logs.forEach(
                        (partition, log) -> roots.add(new Root(ObjectKey.directory(topicId, partition), log))));
        roots.sort(Comparator.comparing(Root::directory));
        CompletableFuture<Void> marked = steps.forEach(roots, root -> {
            Coverage coverage = new Coverage(root.log.startOffset());
            if (root.log.mode() == RemoteLog.Mode.TIERED) uncovered.put(root.directory, coverage.gaps);
            return steps.accept(add(root.log, false, coverage::add), _ -> coverage.end());
        });
        return steps.accept(marked, _ -> Arrays.stream(idsIn(ownUrl).sorted()).forEach(ofTopics::add));
    }

    /// Marks what one backup point refers to. Any thread.
    CompletableFuture<Void> addPoint(List<RemoteLog> logs) {
        return steps.forEach(
                logs,
                log -> add(log, true, _ -> {})
                        .exceptionallyComposeAsync(
                                failure -> onUnreadable(log.manifest().orElseThrow(), failure), steps.lane()::execute));
    }

    /// A point can outlive its manifests: those that were lost, and those in the store that the cluster was restored
    /// from. No manifest lists objects of a later generation than its own, so the sweep goes on with those.
    private CompletableFuture<Void> onUnreadable(ObjectAddress manifest, Throwable failure) {
        if (!StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_OBJECT, StoreFailure.Kind.NO_SUCH_BUCKET))
            return CompletableFuture.failedFuture(failure);
        if (manifest.url().isEmpty() || manifest.url().equals(ownUrl))
            unknownGeneration = Math.max(
                    unknownGeneration,
                    ObjectKey.parse(manifest.key()).orElseThrow().generation());
        return Steps.done();
    }

    CompletableFuture<Void> addTakeovers(ObjectStore store) {
        return steps.accept(Takeover.list(store), found -> takeovers = found);
    }

    /// Marks what other clusters need in this cluster's store.
    CompletableFuture<Void> addPins(ObjectStore store) {
        return steps.then(
                steps.keys(store, Pin.PREFIX),
                keys -> steps.forEach(
                        keys,
                        1,
                        key -> steps.accept(store.get(key), bytes -> {
                            for (long id : Pin.decode(bytes, key)) pinned.add(id);
                        })));
    }

    /// Whether a live or a trashed topic refers to the object.
    boolean isUsed(ObjectKey key) {
        return ofTopics.contains(key.id());
    }

    /// The objects of this cluster's store that its topics and backup points refer to.
    IdSet expected() {
        return idsIn(ownUrl);
    }

    /// Who needs an object that no topic uses.
    List<Hold> holdsOn(ObjectKey key) {
        List<Hold> holds = new ArrayList<>(0);
        if (expected().contains(key.id())) holds.add(Hold.from(HoldKind.BACKUP_POINT, "backup", 0));
        if (pinned.contains(key.id())) holds.add(Hold.from(HoldKind.RESTORED_CLUSTER, "pin", 0));
        for (Takeover takeover : takeovers) {
            if (takeover.covers(key.generation()))
                holds.add(Hold.from(HoldKind.BACKUP_POINT, "former owner", 0).until(takeover.untilMs()));
        }
        if (key.generation() <= unknownGeneration) holds.add(Hold.unknown("missing manifest"));
        if (isInDoubt(key)) holds.add(Hold.unknown("lost metadata"));
        return holds;
    }

    /// Whether an unused object may have the only copy of some records. That is so if the metadata is older than the
    /// store, and has lost the upload after which the replicas deleted them. The doubt ends when those offsets are
    /// uploaded again, or expire.
    private boolean isInDoubt(ObjectKey key) {
        return key.kind() == ObjectKey.Kind.SEGMENT
                && uncovered.getOrDefault(key.directory(), List.of()).stream()
                        .anyMatch(gap -> key.baseOffset() >= gap.startOffset && key.baseOffset() < gap.endOffset);
    }

    /// The URLs of the other stores in which objects are in use.
    List<String> foreignUrls() {
        return byUrl.keySet().stream().filter(url -> !url.equals(ownUrl)).toList();
    }

    IdSet idsIn(String url) {
        return byUrl.computeIfAbsent(url, _ -> new IdSet());
    }

    /// @param skipKnown whether to skip the manifests and pages that are marked already, and not tell `seen` of them
    private CompletableFuture<Void> add(RemoteLog log, boolean skipKnown, Consumer<RemoteSegment> seen) {
        if (log.manifest().isEmpty()) return Steps.done();
        ObjectAddress stored = log.manifest().get();
        ObjectAddress address = stored.url().isEmpty() ? new ObjectAddress(ownUrl, stored.key()) : stored;
        long start = log.startOffset();
        if (!mark(address, start) && skipKnown) return Steps.done();
        return steps.then(get(address), bytes -> {
            ManifestCodec.Root root = ManifestCodec.decodeRoot(bytes, address);
            CompletableFuture<Void> pages = steps.forEach(root.pages(), 1, page -> {
                if (!mark(page, start) && skipKnown) return Steps.done();
                return steps.accept(get(page), read -> {
                    List<RemoteSegment> segments =
                            ManifestCodec.decodePage(read, page).segments();
                    mark(segments, start, seen);
                    if (segments.getFirst().endOffset() > start) mark(page, 0);
                });
            });
            return steps.accept(pages, _ -> mark(root.tail(), start, seen));
        });
    }

    /// Returns false if the object was marked already, with its segments from `startOffset` on.
    private boolean mark(ObjectAddress address, long startOffset) {
        ObjectKey key = ObjectKey.parse(address.key())
                .orElseThrow(
                        () -> new IllegalStateException("The key of the manifest " + address.key() + " is malformed."));
        idsIn(address.url()).add(key.id());
        if (markedFrom.getOrDefault(key.id(), Long.MAX_VALUE) <= startOffset) return false;
        markedFrom.put(key.id(), startOffset);
        return true;
    }

    private void mark(List<RemoteSegment> segments, long startOffset, Consumer<RemoteSegment> seen) {
        for (RemoteSegment segment : segments) {
            if (segment.endOffset() <= startOffset) continue;
            idsIn(segment.location().url()).add(segment.id());
            seen.accept(segment);
        }
    }

    private CompletableFuture<byte[]> get(ObjectAddress address) {
        return stores.of(address.url()).get(address.key());
    }

    /// Finds the gaps between segments, which it is given in order.
    private static final class Coverage {
        final List<Range> gaps = new ArrayList<>(1);
        private long endOffset;

        Coverage(long startOffset) {
            endOffset = startOffset;
        }

        void add(RemoteSegment segment) {
            if (segment.baseOffset() > endOffset) gaps.add(new Range(endOffset, segment.baseOffset()));
            endOffset = segment.endOffset();
        }

        void end() {
            gaps.add(new Range(endOffset, Long.MAX_VALUE));
        }
    }
}
