package io.chronik.tiers.upkeep;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.Content;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Copies some of a restored partition's objects from other stores into the cluster's own, and writes a manifest that
/// lists the copies. Used once; its steps run one after the other.
public final class ObjectImport {
    private final UpkeepContext context;
    private final Map<RemoteSegment, RemoteSegment> copies = new HashMap<>();
    private final List<Manifest.Page> pages = new ArrayList<>();
    private final Location location;

    /// A manifest of the same records, which is written and not yet committed.
    public record Imported(ObjectAddress address, Manifest manifest) {}

    ObjectImport(UpkeepContext context) {
        this.context = context;
        this.location = new Location(
                context.ownUrl(),
                ObjectKey.directory(context.id().topicId(), context.id().partition()));
    }

    /// Completes with nothing if the copy needs no other store.
    CompletableFuture<Optional<Imported>> start() {
        return context.manifests()
                .load(context.id().topicId(), context.id().partition(), context.log())
                .thenComposeAsync(this::begin, context.disk());
    }

    private CompletableFuture<Optional<Imported>> begin(Manifest whole) {
        long startOffset = context.log().startOffset();
        List<RemoteSegment> foreign = whole.segmentsFrom(startOffset).stream()
                .filter(segment -> !context.isOwn(segment.location().url()))
                .toList();
        if (foreign.isEmpty()
                && context.isOwn(context.log().manifest().orElseThrow().url())
                && whole.pages().stream()
                        .allMatch(page -> context.isOwn(page.address().url())))
            return CompletableFuture.completedFuture(Optional.empty());
        Manifest manifest = whole.from(startOffset);
        return copySome(foreign)
                .thenCompose(_ -> context.forEach(manifest.pages(), this::addPage))
                .thenComposeAsync(
                        _ -> finish(new Manifest(pages, replaced(manifest.tail()), manifest.epochs())), context.disk());
    }

    /// A lost object holds up no other. It fails the import once the others are copied.
    private CompletableFuture<Void> copySome(List<RemoteSegment> foreign) {
        return context.forEach(UpkeepContext.oneTurn(foreign), this::copy).exceptionallyCompose(failure -> {
            if (!UpkeepContext.isDamage(failure)) return CompletableFuture.failedFuture(failure);
            if (!copies.isEmpty()) return CompletableFuture.allOf();
            List<RemoteSegment> later = foreign.subList(1, foreign.size());
            return Presence.missing(context.stores(), later).thenCompose(missing -> {
                List<RemoteSegment> listed = later.stream()
                        .filter(Predicate.not(Set.copyOf(missing)::contains))
                        .toList();
                return listed.isEmpty() ? CompletableFuture.failedFuture(failure) : copySome(listed);
            });
        });
    }

    private CompletableFuture<Void> copy(RemoteSegment segment) {
        ObjectKey key = context.keys().apply(segment.baseOffset(), ObjectKey.Kind.SEGMENT);
        var copy = new RemoteSegment(
                location,
                segment.baseOffset(),
                key.leaderEpoch(),
                key.generation(),
                key.id(),
                segment.endOffset(),
                segment.dataBytes(),
                segment.indexBytes(),
                segment.maxTimestamp(),
                segment.newestMs(),
                segment.abortedFrom(),
                segment.openFrom());
        return ForeignContent.of(context.stored(segment), context.windowBytes())
                .thenCompose(content -> context.writer().apply(key.toString(), content))
                .thenRun(() -> copies.put(segment, copy));
    }

    private CompletableFuture<Void> addPage(Manifest.Page page) {
        List<RemoteSegment> segments = replaced(page.segments());
        if (context.isOwn(page.address().url()) && segments.equals(page.segments())) {
            pages.add(page);
            return CompletableFuture.allOf();
        }
        String key = context.keys()
                .apply(segments.getFirst().baseOffset(), ObjectKey.Kind.PAGE)
                .toString();
        pages.add(new Manifest.Page(new ObjectAddress(context.ownUrl(), key), segments));
        return context.writer().apply(key, Content.of(ManifestCodec.encode(pages.getLast())));
    }

    private List<RemoteSegment> replaced(List<RemoteSegment> segments) {
        return segments.stream()
                .map(segment -> copies.getOrDefault(segment, segment))
                .toList();
    }

    private CompletableFuture<Optional<Imported>> finish(Manifest manifest) {
        String key = context.keys()
                .apply(context.log().endOffset(), ObjectKey.Kind.MANIFEST)
                .toString();
        return context.writer()
                .apply(key, Content.of(ManifestCodec.encode(manifest, context.ownUrl())))
                .thenApply(_ -> Optional.of(new Imported(new ObjectAddress("", key), manifest)));
    }
}
