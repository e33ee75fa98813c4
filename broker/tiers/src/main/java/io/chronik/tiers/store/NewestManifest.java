package io.chronik.tiers.store;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The manifest of a partition that its last leader has written, for metadata that is older than the store. Leaders
/// upload only committed records, so it does not matter whether the controller has accepted it.
///
/// @param startOffset of its first segment that the store still has
public record NewestManifest(ObjectKey key, Manifest manifest, long startOffset) {
    private static final Comparator<ObjectKey> ORDER = Comparator.comparingInt(ObjectKey::leaderEpoch)
            .thenComparingLong(ObjectKey::baseOffset)
            .thenComparingLong(ObjectKey::generation);

    /// Lists `directory` in the cluster's own store, and does not block.
    ///
    /// @param endEpoch leader epochs from here on are those of a recovered or restored cluster
    public static CompletableFuture<Optional<NewestManifest>> find(Stores stores, String directory, int endEpoch) {
        ObjectStore store = stores.of("");
        return store.listAll(directory + "/").thenCompose(entries -> {
            List<ObjectKey> keys = entries.stream()
                    .flatMap(entry -> ObjectKey.parse(entry.key()).stream())
                    .toList();
            Set<Long> listed = keys.stream().map(ObjectKey::id).collect(Collectors.toSet());
            Predicate<RemoteSegment> isStored = segment ->
                    listed.contains(segment.id()) || !segment.location().url().equals(store.url());
            return keys.stream()
                    .filter(key -> key.kind() == ObjectKey.Kind.MANIFEST && key.leaderEpoch() < endEpoch)
                    .max(ORDER)
                    .map(key -> new Manifests(stores)
                            .read(new ObjectAddress("", key.toString()))
                            .thenApply(read -> of(key, read, isStored)))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
        });
    }

    /// A manifest still lists the segments that retention has deleted since.
    private static Optional<NewestManifest> of(ObjectKey key, Manifest manifest, Predicate<RemoteSegment> isStored) {
        return manifest.segments().stream()
                .filter(isStored)
                .findFirst()
                .map(first -> new NewestManifest(key, manifest, first.baseOffset()));
    }

    public long endOffset() {
        return manifest.segments().getLast().endOffset();
    }
}
