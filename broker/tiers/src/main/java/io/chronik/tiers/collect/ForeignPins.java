package io.chronik.tiers.collect;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.TiersImage;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.store.Stores;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this cluster's [Pin] in each other store that it refers to. Runs on the collector's lane.
final class ForeignPins {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignPins.class);

    private final Steps steps;
    private final Stores stores;
    private final Supplier<String> clusterId;

    /// The stores that may have a pin of this cluster.
    private final NavigableSet<String> urls = new TreeSet<>();

    private final SortedMap<String, String> problems = new ConcurrentSkipListMap<>();

    ForeignPins(Steps steps, Stores stores, Supplier<String> clusterId) {
        this.steps = steps;
        this.stores = stores;
        this.clusterId = clusterId;
    }

    /// Returns whether a remote log has come to have its manifest in another store.
    @SuppressWarnings("ReferenceEquality") // An unchanged part of the image is the same object.
    boolean onChanged(TiersImage before, TiersImage after) {
        String ownUrl = stores.own().map(ObjectStore::url).orElse("");
        if (after.restores() != before.restores()) {
            // An earlier controller may have left a pin that nothing refers to any more.
            after.restores().topics().values().stream()
                    .map(TopicOrigin::url)
                    .filter(url -> !url.isEmpty() && !url.equals(ownUrl))
                    .forEach(urls::add);
        }
        boolean found = false;
        for (var topic : after.logs().entrySet()) {
            if (topic.getValue() == before.logs().get(topic.getKey())) continue;
            for (var partition : topic.getValue().entrySet()) {
                Optional<ObjectAddress> manifest = partition.getValue().manifest();
                String url = manifest.map(ObjectAddress::url).orElse("");
                if (url.isEmpty() || url.equals(ownUrl)) continue;
                urls.add(url);
                found |= !manifest.equals(
                        before.remoteLog(topic.getKey(), partition.getKey()).manifest());
            }
        }
        return found;
    }

    /// Writes the pins that differ from `marks`, and removes those that are no longer needed. A failure is a finding.
    CompletableFuture<Void> update(Marks marks) {
        urls.addAll(marks.foreignUrls());
        return steps.forEach(List.copyOf(urls), 1, url -> {
            long[] ids = marks.idsIn(url).sorted();
            CompletableFuture<Void> written = steps.start(() -> write(stores.of(url), ids));
            return steps.accept(written.handle((_, failure) -> Optional.ofNullable(failure)), failure -> {
                if (ids.length > 0 && failure.isPresent()) {
                    report(url, failure.get());
                    return;
                }
                problems.remove(url);
                if (ids.length == 0 && failure.map(ForeignPins::isGivenUp).orElse(true)) urls.remove(url);
            });
        });
    }

    private static boolean isGivenUp(Throwable failure) {
        return StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_BUCKET, StoreFailure.Kind.ACCESS_DENIED);
    }

    /// Any thread.
    List<String> findings() {
        return List.copyOf(problems.values());
    }

    private CompletableFuture<Void> write(ObjectStore store, long[] ids) {
        String key = Pin.key(clusterId.get());
        if (ids.length == 0) return store.delete(key);
        byte[] pin = Pin.encode(ids);
        return steps.then(
                store.get(key).handle((stored, _) -> Arrays.equals(stored, pin)),
                isCurrent -> isCurrent ? Steps.done() : store.put(key, Content.of(pin)));
    }

    private void report(String url, Throwable failure) {
        String cause = Steps.describe(failure);
        String text = "This cluster reads restored records from " + url
                + ", but cannot write its pin there, so the cluster"
                + " that owns that store may delete them. Allow writes to " + Pin.PREFIX + " in it, or keep its owner"
                + " stopped. " + cause;
        if (problems.put(url, text) == null)
            LOG.atWarn().addKeyValue("url", url).addKeyValue("cause", cause).log("cannot pin restored objects");
    }
}
