package io.chronik.tiers.upkeep;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.SegmentBuilder;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.store.NewestManifest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Rebuilds the lost manifest of a served copy from a later one. After `chronik cluster recover` without access to the
/// store, the metadata can name a manifest that the lost nodes had replaced and cleaned up. No method blocks.
record ManifestRebuild(UpkeepContext context) {
    /// Empty unless a later manifest has the same history. It writes at most one segment, and not the result.
    CompletableFuture<Optional<Manifest>> start() {
        // One that seems damaged may have been so only on the way, and other nodes may know its pages.
        return context.manifests()
                .read(context.log().manifest().orElseThrow())
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_OBJECT)
                        ? Takeover.list(context.stores().of("")).thenCompose(takeovers -> start(sameHistory(takeovers)))
                        : CompletableFuture.failedFuture(failure));
    }

    /// Another owner of the store can have the same offsets and leader epochs, as after two restores of one point.
    private Predicate<ObjectKey> sameHistory(List<Takeover> takeovers) {
        long lost = ObjectKey.parse(context.log().manifest().orElseThrow().key())
                .map(ObjectKey::generation)
                .orElse(0L);
        return key -> key.generation() >= lost - 1
                && takeovers.stream().allMatch(takeover -> takeover.covers(lost) == takeover.covers(key.generation()));
    }

    private CompletableFuture<Optional<Manifest>> start(Predicate<ObjectKey> isCandidate) {
        RemoteLog log = context.log();
        String directory =
                ObjectKey.directory(context.id().topicId(), context.id().partition());
        return NewestManifest.find(context.stores(), directory, isCandidate)
                .thenCompose(own -> own.isPresent()
                        ? CompletableFuture.completedFuture(own)
                        : NewestManifest.findSuccessor(context.stores(), directory, isCandidate))
                .thenCompose(found -> found.filter(
                                later -> later.startOffset() < log.endOffset() && later.endOffset() >= log.endOffset())
                        .filter(later -> later.manifest()
                                        .epochs()
                                        .epochAt(log.endOffset() - 1)
                                        .orElse(-1)
                                == log.lastEpoch())
                        .map(later -> shortened(later).thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private CompletableFuture<Manifest> shortened(NewestManifest later) {
        long endOffset = context.log().endOffset();
        List<RemoteSegment> segments = later.manifest().segmentsFrom(later.startOffset());
        List<RemoteSegment> whole = segments.stream()
                .takeWhile(segment -> segment.endOffset() <= endOffset)
                .toList();
        Manifest prefix =
                new Manifest(List.of(), whole, later.manifest().epochs().before(endOffset));
        if (whole.size() == segments.size() || segments.get(whole.size()).baseOffset() >= endOffset)
            return CompletableFuture.completedFuture(prefix);
        // An upload has merged the copy's last objects with later records.
        RemoteSegment merged = segments.get(whole.size());
        StoredSegment stored = context.stored(merged);
        return stored.index()
                .thenCompose(index -> stored.read(index.blocks().subList(0, index.blockAt(endOffset - 1) + 1)))
                .thenComposeAsync(batches -> writeStart(merged, ByteBuffer.wrap(batches)), context.disk())
                .thenApply(segment -> prefix.append(segment, LeaderEpochHistory.EMPTY));
    }

    private CompletableFuture<RemoteSegment> writeStart(RemoteSegment merged, ByteBuffer batches) {
        int size = 0;
        while (BatchHeader.isWhole(batches, size)
                && BatchHeader.baseOffset(batches, size) < context.log().endOffset())
            size += (int) BatchHeader.sizeBytes(batches, size);
        List<RemoteLog.OpenTransaction> open = context.log().open().stream()
                .filter(transaction -> transaction.firstOffset() < merged.baseOffset())
                .toList();
        SegmentBuilder builder = new SegmentBuilder(merged.baseOffset(), open, context.blockBytes());
        builder.add(batches.slice(0, size));
        ObjectKey key = context.keys().apply(merged.baseOffset(), ObjectKey.Kind.SEGMENT);
        var built = builder.build(
                new Location(context.ownUrl(), key.directory()),
                key.leaderEpoch(),
                key.generation(),
                key.id(),
                merged.newestMs());
        byte[] object = ByteBuffer.allocate(size + built.indexBytes().length)
                .put(batches.slice(0, size))
                .put(built.indexBytes())
                .array();
        return context.writer().apply(key.toString(), Content.of(object)).thenApply(_ -> built.segment());
    }
}
