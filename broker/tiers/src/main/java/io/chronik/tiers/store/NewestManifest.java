package io.chronik.tiers.store;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The manifest of a partition that its last leader has written, for metadata that is older than the store. Leaders
/// upload only committed records, so it does not matter whether the controller has accepted it.
///
/// @param startOffset of its first segment that the store still has
public record NewestManifest(ObjectKey key, Manifest manifest, long startOffset) {
    private static final Comparator<ObjectKey> ORDER = Comparator.comparingInt(ObjectKey::leaderEpoch)
            .thenComparingLong(ObjectKey::baseOffset)
            .thenComparingLong(ObjectKey::generation);

    /// Lists `directory` in the cluster's own store, and does not block.
    public static CompletableFuture<Optional<NewestManifest>> find(
            Stores stores, String directory, Predicate<ObjectKey> isCandidate) {
        return keysIn(stores, directory).thenCompose(keys -> newest(stores, keys, isCandidate));
    }

    /// A sweep may have deleted the pages of a manifest that was no longer used.
    private static CompletableFuture<Optional<NewestManifest>> newest(
            Stores stores, List<ObjectKey> keys, Predicate<ObjectKey> isCandidate) {
        return keys.stream()
                .filter(key -> key.kind() == ObjectKey.Kind.MANIFEST && isCandidate.test(key))
                .max(ORDER)
                .map(key -> read(stores, key, keys)
                        .exceptionallyCompose(failure -> StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_OBJECT)
                                ? newest(stores, keys, isCandidate.and(other -> !other.equals(key)))
                                : CompletableFuture.failedFuture(failure)))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /// The newest manifest of another topic that continues the segments in `directory`, as one does that was undeleted
    /// under another name. It lists the whole store, and does not block.
    public static CompletableFuture<Optional<NewestManifest>> findSuccessor(
            Stores stores, String directory, Predicate<ObjectKey> isCandidate) {
        String partition = directory.substring(directory.lastIndexOf('/'));
        Predicate<NewestManifest> continues = found -> found.manifest.segments().stream()
                .anyMatch(segment -> segment.location().directory().equals(directory));
        return directories(stores.of(""), partition, "", new TreeSet<>()).thenCompose(others -> {
            CompletableFuture<Optional<NewestManifest>> result = CompletableFuture.completedFuture(Optional.empty());
            for (String other : others)
                result = result.thenCompose(before -> find(stores, other, isCandidate)
                        .thenApply(found -> Stream.concat(before.stream(), found.filter(continues).stream())
                                .max(Comparator.comparingLong(NewestManifest::endOffset))));
            return result;
        });
    }

    private static CompletableFuture<Set<String>> directories(
            ObjectStore store, String suffix, String continuation, Set<String> found) {
        return store.list(ObjectKey.PREFIX, continuation).thenCompose(page -> {
            keysOf(page.entries()).stream()
                    .map(ObjectKey::directory)
                    .filter(name -> name.endsWith(suffix))
                    .forEach(found::add);
            return page.hasMore()
                    ? directories(store, suffix, page.next(), found)
                    : CompletableFuture.completedFuture(found);
        });
    }

    /// The segments of an undeleted topic stay in the directories of its former ids.
    private static CompletableFuture<Optional<NewestManifest>> read(
            Stores stores, ObjectKey key, List<ObjectKey> beside) {
        String url = stores.of("").url();
        return new Manifests(stores).read(new ObjectAddress("", key.toString())).thenCompose(manifest -> {
            var listings = manifest.segments().stream()
                    .map(RemoteSegment::location)
                    .filter(location -> location.url().equals(url))
                    .distinct()
                    .map(location -> location.directory().equals(key.directory())
                            ? CompletableFuture.completedFuture(beside)
                            : keysIn(stores, location.directory()))
                    .toList();
            return CompletableFuture.allOf(listings.toArray(CompletableFuture[]::new))
                    .thenApply(_ -> {
                        Set<Long> listed = listings.stream()
                                .flatMap(keys -> keys.resultNow().stream())
                                .map(ObjectKey::id)
                                .collect(Collectors.toSet());
                        return of(
                                key,
                                manifest,
                                segment -> listed.contains(segment.id())
                                        || !segment.location().url().equals(url));
                    });
        });
    }

    private static CompletableFuture<List<ObjectKey>> keysIn(Stores stores, String directory) {
        return stores.of("").listAll(directory + "/").thenApply(NewestManifest::keysOf);
    }

    private static List<ObjectKey> keysOf(List<ObjectStore.Entry> entries) {
        return entries.stream()
                .flatMap(entry -> ObjectKey.parse(entry.key()).stream())
                .toList();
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
