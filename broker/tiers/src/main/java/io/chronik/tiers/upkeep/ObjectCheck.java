package io.chronik.tiers.upkeep;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.Content;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.SegmentBuilder;
import io.chronik.tiers.format.SegmentContent;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the objects that a copy has in the cluster's own store. It reads the manifest, lists all segments, and
/// downloads some. An object that is missing or damaged is written again under its old key, which also repairs the
/// backup points that share it. Used once; its steps run one after the other.
final class ObjectCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectCheck.class);
    private static final int MAX_SAMPLES = 32;

    private final UpkeepContext context;
    private final ObjectAddress address;
    private final Result previous;
    private final SequencedSet<RemoteSegment> bad = new LinkedHashSet<>();
    private final SortedSet<Long> corruptOffsets = new TreeSet<>();
    private long leftBytes;
    private long nextOffset;
    private int repairedCount;

    /// @param nextOffset where the next check goes on downloading
    /// @param corruptOffsets what the next check must download, because no listing shows the damage
    /// @param hasMore whether further objects can be repaired
    /// @param damage names an object that cannot be written again
    record Result(
            long nextOffset, List<Long> corruptOffsets, int repairedCount, boolean hasMore, Optional<String> damage) {
        static final Result NONE = new Result(-1, List.of(), 0, false, Optional.empty());
    }

    ObjectCheck(UpkeepContext context, Result previous, long sampleBytes) {
        this.context = context;
        this.address = context.log().manifest().orElseThrow();
        this.previous = previous;
        this.leftBytes = sampleBytes;
        this.nextOffset = previous.nextOffset;
    }

    CompletableFuture<Result> start() {
        return ifIntact(() -> context.manifests().read(address))
                .thenComposeAsync(found -> found.isPresent() ? check(found.get()) : repairManifest(), context.disk());
    }

    /// Reads twice before it believes in damage, which may have happened on the way.
    private static <T> CompletableFuture<Optional<T>> ifIntact(Supplier<CompletableFuture<T>> read) {
        return read.get()
                .exceptionallyCompose(failure ->
                        UpkeepContext.isDamage(failure) ? read.get() : CompletableFuture.failedFuture(failure))
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> UpkeepContext.isDamage(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Result> repairManifest() {
        Optional<Manifest> cached =
                context.manifests().cached(context.id().topicId(), context.id().partition(), context.log());
        if (cached.isPresent() || !context.log().mode().isServed() || !context.isOwn(address.url()))
            return writeManifest(cached.orElse(null));
        return ifIntact(new ManifestRebuild(context)::start)
                .thenComposeAsync(
                        rebuilt -> writeManifest(rebuilt.flatMap(found -> found).orElse(null)), context.disk());
    }

    private CompletableFuture<Result> writeManifest(@Nullable Manifest known) {
        if (known == null
                || !context.isOwn(address.url())
                || !known.pages().stream()
                        .allMatch(page -> context.isOwn(page.address().url())))
            return CompletableFuture.completedFuture(
                    result(false, Optional.of(address.key() + ", or one of its pages")));
        return context.forEach(
                        known.pages(), page -> write(page.address().key(), Content.of(ManifestCodec.encode(page))))
                .thenCompose(_ -> write(address.key(), Content.of(ManifestCodec.encode(known, context.ownUrl()))))
                .thenCompose(_ -> check(known));
    }

    private CompletableFuture<Result> check(Manifest manifest) {
        List<RemoteSegment> own = manifest.segmentsFrom(context.log().startOffset()).stream()
                .filter(segment -> context.isOwn(segment.location().url()))
                .toList();
        return Presence.missing(context.stores(), own)
                .thenAccept(bad::addAll)
                .thenCompose(_ -> context.forEach(previous.corruptOffsets, offset -> recheck(own, offset)))
                .thenComposeAsync(
                        _ -> context.forEach(
                                samples(own),
                                segment -> sample(
                                        segment, covers(segment, nextOffset) ? nextOffset : segment.baseOffset())),
                        context.disk())
                .thenCompose(_ -> repairSegments());
    }

    private CompletableFuture<Void> recheck(List<RemoteSegment> own, long offset) {
        return context.forEach(
                own.stream()
                        .filter(segment -> covers(segment, offset) && !bad.contains(segment))
                        .toList(),
                segment -> verify(segment, offset, context.windowBytes()).thenAccept(_ -> {}));
    }

    private static boolean covers(RemoteSegment segment, long offset) {
        return segment.baseOffset() <= offset && offset < segment.endOffset();
    }

    /// The samples, taken in a circle. A new leader begins at random, so that all segments get their turn however often
    /// leaders change.
    private List<RemoteSegment> samples(List<RemoteSegment> own) {
        if (own.isEmpty()) return own;
        long first = nextOffset < 0
                ? context.keys().apply(0L, ObjectKey.Kind.SEGMENT).id()
                : own.stream()
                        .filter(segment -> segment.endOffset() <= nextOffset)
                        .count();
        return IntStream.range(0, Math.min(own.size(), MAX_SAMPLES))
                .mapToObj(index -> own.get(Math.floorMod(first + index, own.size())))
                .toList();
    }

    private CompletableFuture<Void> sample(RemoteSegment segment, long offset) {
        if (leftBytes <= 0) return CompletableFuture.allOf();
        nextOffset = segment.endOffset();
        if (bad.contains(segment)) return CompletableFuture.allOf();
        return verify(segment, offset, Math.min(leftBytes, context.windowBytes()))
                .thenCompose(blocks -> {
                    for (BlockIndex.Block block : blocks) {
                        leftBytes -= block.sizeBytes();
                        nextOffset = block.endOffset();
                    }
                    return covers(segment, nextOffset) ? sample(segment, nextOffset) : CompletableFuture.allOf();
                });
    }

    /// Completes with the blocks that it has read, or with none if it has found damage.
    private CompletableFuture<List<BlockIndex.Block>> verify(RemoteSegment segment, long offset, long maxBytes) {
        StoredSegment stored = context.stored(segment);
        return ifIntact(() -> stored.index().thenCompose(index -> {
                    var blocks = StoredSegment.window(
                            index.blocks()
                                    .subList(
                                            index.blockAt(offset),
                                            index.blocks().size()),
                            maxBytes);
                    return stored.read(blocks).thenApply(_ -> blocks);
                }))
                .thenApply(blocks -> {
                    if (blocks.isPresent()) return blocks.get();
                    bad.add(segment);
                    if (corruptOffsets.size() < MAX_SAMPLES) corruptOffsets.add(offset);
                    return List.of();
                });
    }

    private CompletableFuture<Result> repairSegments() {
        List<RemoteSegment> local = bad.stream()
                .filter(segment -> segment.baseOffset() >= context.local().startOffset())
                .toList();
        List<RemoteSegment> some = UpkeepContext.oneTurn(local);
        return context.forEach(
                        some,
                        segment -> rebuilt(segment)
                                .map(built -> write(segment.key(), new SegmentContent(context.local(), built))
                                        .thenRun(() -> bad.remove(segment)))
                                .orElseGet(CompletableFuture::allOf))
                .thenApply(_ -> result(
                        some.size() < local.size() && !bad.containsAll(some),
                        bad.isEmpty() ? Optional.empty() : Optional.of(describe())));
    }

    private String describe() {
        return bad.getFirst().key() + (bad.size() == 1 ? "" : " and " + (bad.size() - 1) + " more")
                + ", with offsets below "
                + bad.stream().mapToLong(RemoteSegment::endOffset).max().orElseThrow();
    }

    /// Empty unless the local log still has the same batches. Reads the disk.
    private Optional<SegmentBuilder.Built> rebuilt(RemoteSegment segment) {
        SegmentBuilder builder = new SegmentBuilder(segment.baseOffset(), List.of(), context.blockBytes());
        while (builder.endOffset() < segment.endOffset()) {
            try (LogSlice slice =
                    context.local().read(builder.endOffset(), segment.endOffset(), context.blockBytes(), true)) {
                if (slice.sizeBytes() == 0) return Optional.empty();
                builder.add(slice.copy());
            } catch (IOException | LogDamaged | OffsetOutOfRange | SegmentBuilder.BadBatch unreadable) {
                return Optional.empty();
            }
        }
        var built = builder.build(
                segment.location(), segment.leaderEpoch(), segment.generation(), segment.id(), segment.newestMs());
        RemoteSegment again = built.segment();
        boolean isSame = again.endOffset() == segment.endOffset()
                && again.dataBytes() == segment.dataBytes()
                && again.indexBytes() == segment.indexBytes()
                && again.maxTimestamp() == segment.maxTimestamp()
                && again.abortedFrom() == segment.abortedFrom();
        return isSame ? Optional.of(built) : Optional.empty();
    }

    private CompletableFuture<Void> write(String key, Content content) {
        return context.writer().apply(key, content).thenRun(() -> repairedCount++);
    }

    private Result result(boolean hasMore, Optional<String> damage) {
        if (repairedCount > 0)
            LOG.atWarn()
                    .addKeyValue("partition", context.id())
                    .addKeyValue("objects", repairedCount)
                    .log("objects were missing or damaged in the store, and have been uploaded again");
        return new Result(nextOffset, List.copyOf(corruptOffsets), repairedCount, hasMore, damage);
    }
}
