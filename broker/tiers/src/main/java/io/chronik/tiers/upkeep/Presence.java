package io.chronik.tiers.upkeep;

import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.store.Stores;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Finds the segments that a store lacks, or has in another size, with one listing of each of their directories.
public final class Presence {
    private Presence() {}

    /// The missing segments, in the order of `segments`. Does not block.
    public static CompletableFuture<List<RemoteSegment>> missing(Stores stores, List<RemoteSegment> segments) {
        Map<Long, RemoteSegment> unseen = new LinkedHashMap<>();
        segments.forEach(segment -> unseen.put(segment.id(), segment));
        CompletableFuture<Void> listed = CompletableFuture.allOf();
        for (Location location :
                segments.stream().map(RemoteSegment::location).distinct().toList())
            listed = listed.thenCompose(
                    _ -> strikeOff(stores.of(location.url()), location.directory() + "/", "", unseen));
        return listed.thenApply(_ -> List.copyOf(unseen.values()));
    }

    private static CompletableFuture<Void> strikeOff(
            ObjectStore store, String prefix, String continuation, Map<Long, RemoteSegment> unseen) {
        return store.list(prefix, continuation).thenCompose(page -> {
            for (ObjectStore.Entry entry : page.entries()) {
                ObjectKey.parse(entry.key())
                        .map(key -> unseen.get(key.id()))
                        .filter(segment -> segment.objectBytes() == entry.sizeBytes())
                        .ifPresent(segment -> unseen.remove(segment.id()));
            }
            return page.hasMore() ? strikeOff(store, prefix, page.next(), unseen) : CompletableFuture.allOf();
        });
    }
}
