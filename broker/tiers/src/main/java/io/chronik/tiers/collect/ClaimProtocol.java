package io.chronik.tiers.collect;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.objectstore.ObjectStore;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.owner.Takeover;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/// Changes and confirms a cluster's claim to its store.
///
/// A claim changes in three steps: commit it, write its [OwnerMarker], and list the markers to confirm that it is the
/// only newest one. Any controller finishes a change that another has begun. Only a confirmed claim is rotated, so of
/// two clusters that share a past, the first to rotate locks the other out.
record ClaimProtocol(Steps steps, MetadataService metadata, ObjectStore store, LongSupplier random) {
    /// See [StoreOwnership#takeOver].
    CompletableFuture<Long> takeOver(long nowMs, long retentionMs) {
        return steps.start(() -> steps.then(markerKeys(), keys -> {
            long ours = claim().map(StoreClaim::generation).orElse(0L);
            // The owner may have committed one generation more than it has written.
            long next = Math.max(ours, Ownership.newestGeneration(keys)) + 2;
            Optional<StoreClaim> from = claim();
            return steps.then(Takeover.record(store, next, nowMs, retentionMs), _ -> change(from, next, newToken()));
        }));
    }

    /// Begins the next generation, and returns it once it is confirmed.
    CompletableFuture<Long> rotate() {
        return steps.then(confirm(), this::rotate);
    }

    CompletableFuture<Long> rotate(StoreClaim confirmed) {
        return change(Optional.of(confirmed), confirmed.generation() + 1, confirmed.token());
    }

    /// Completes with the claim if the store has its marker and no newer one.
    CompletableFuture<StoreClaim> confirm() {
        return steps.then(steps.start(this::markerKeys), keys -> CompletableFuture.completedFuture(confirmed(keys)));
    }

    private StoreClaim confirmed(List<String> keys) {
        ClusterImage image = metadata.image();
        Ownership ownership = ownership(keys, image);
        if (ownership.state() == Ownership.State.OWNED)
            return image.tiers().claim().orElseThrow();
        throw new NotOwner(
                ownership.problem().isEmpty()
                        ? "The claim of the store " + store.url() + " is not complete yet."
                        : ownership.problem());
    }

    /// The cluster does not own the store, or cannot be sure at the moment.
    static final class NotOwner extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotOwner(String message) {
            super(message);
        }
    }

    CompletableFuture<Long> change(Optional<StoreClaim> from, long next, Uuid previousToken) {
        Uuid expected = from.map(StoreClaim::token).orElse(Ownership.NO_TOKEN);
        var change = new ClaimChanges.Change(expected, store.url(), next, newToken(), previousToken);
        return steps.then(ClaimChanges.DECISION.submit(metadata, change), committed -> {
            if (!committed)
                throw new NotOwner("The claim of the store " + store.url() + " has just changed. Try again.");
            return steps.then(steps.then(mark(change.claim()), _ -> markerKeys()), keys -> complete(next, next, keys));
        });
    }

    /// `keys` were listed after this node had seen the generation `seen`.
    private CompletableFuture<Long> complete(long next, long seen, List<String> keys) {
        // A controller that has seen the marker may have begun later generations already.
        long now = claim().orElseThrow().generation();
        if (now != seen && now > Ownership.newestGeneration(keys) + 1)
            return steps.then(markerKeys(), newer -> complete(next, now, newer));
        if (now == next || !ownership(keys, metadata.image()).allowsWriting()) confirmed(keys);
        // The previous marker stays, so that a listing that runs meanwhile cannot miss both.
        List<OwnerMarker> old = Ownership.markers(keys)
                .filter(marker -> marker.generation() < next - 1)
                .toList();
        return steps.forEach(old, marker -> store.delete(marker.key())).handle((_, _) -> next);
    }

    CompletableFuture<Void> mark(StoreClaim claim) {
        OwnerMarker marker = new OwnerMarker(
                claim.generation(), claim.token(), metadata.image().recovery().generation(), metadata.clusterId());
        return store.put(marker.key(), marker.content());
    }

    CompletableFuture<List<String>> markerKeys() {
        return steps.keys(store, OwnerMarker.PREFIX);
    }

    Ownership ownership(List<String> keys, ClusterImage image) {
        return Ownership.of(
                keys,
                image.tiers().claim(),
                store.url(),
                metadata.clusterId(),
                image.recovery().generation());
    }

    private Optional<StoreClaim> claim() {
        return metadata.image().tiers().claim();
    }

    private Uuid newToken() {
        return new Uuid(random.getAsLong() | 1, random.getAsLong());
    }
}
