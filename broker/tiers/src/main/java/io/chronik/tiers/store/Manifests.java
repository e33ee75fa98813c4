package io.chronik.tiers.store;

import io.chronik.base.Cap;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.partitions.coordinator.Results;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.apache.kafka.common.Uuid;

/// Reads manifests, and caches them by partition. Thread-safe, and no method blocks. A future that fails has a
/// `StoreFailure` as its cause, and a failure is not cached.
///
/// A partition has its two most recently used manifests here, because readers still use the committed one while the
/// leader commits the next. The two share their pages.
public final class Manifests {
    private static final int KEPT = 2;
    private static final Cap PARALLEL_PAGES = Cap.of("tiers.parallel-pages", 16, 1);

    private final Stores stores;
    private final Map<Key, List<Entry>> byPartition = new HashMap<>();

    private record Key(Uuid topicId, int partition) {}

    private record Entry(ObjectAddress address, CompletableFuture<Manifest> manifest) {
        Optional<Manifest> loaded() {
            return manifest.state() == Future.State.SUCCESS ? Optional.of(manifest.resultNow()) : Optional.empty();
        }
    }

    public Manifests(Stores stores) {
        this.stores = stores;
    }

    /// The manifest of `log` if it is in memory. An empty copy has [Manifest#EMPTY].
    public Optional<Manifest> cached(Uuid topicId, int partition, RemoteLog log) {
        if (log.manifest().isEmpty()) return Optional.of(Manifest.EMPTY);
        synchronized (this) {
            return find(new Key(topicId, partition), log.manifest().get()).flatMap(Entry::loaded);
        }
    }

    /// The manifest of `log`. Concurrent callers share one read.
    public CompletableFuture<Manifest> load(Uuid topicId, int partition, RemoteLog log) {
        if (log.manifest().isEmpty()) return CompletableFuture.completedFuture(Manifest.EMPTY);
        Key key = new Key(topicId, partition);
        Entry entry = new Entry(log.manifest().get(), new CompletableFuture<>());
        Map<ObjectAddress, Manifest.Page> known = new HashMap<>();
        synchronized (this) {
            Optional<Entry> found = find(key, entry.address);
            if (found.isPresent()) return found.get().manifest.copy();
            for (Entry other : byPartition.getOrDefault(key, List.of())) {
                for (Manifest.Page page : other.loaded().orElse(Manifest.EMPTY).pages())
                    known.put(page.address(), page);
            }
            add(key, entry);
        }
        var _ = read(entry.address, known).whenComplete((manifest, failure) -> {
            if (failure == null) {
                entry.manifest.complete(manifest);
            } else {
                remove(key, entry);
                entry.manifest.completeExceptionally(failure);
            }
        });
        return entry.manifest.copy();
    }

    /// Caches a manifest that has been written. `address` is as the `RemoteLog` will have it.
    public synchronized void put(Uuid topicId, int partition, ObjectAddress address, Manifest manifest) {
        add(new Key(topicId, partition), new Entry(address, CompletableFuture.completedFuture(manifest)));
    }

    /// Forgets the partitions that are not `wanted`.
    public synchronized void retain(BiPredicate<Uuid, Integer> wanted) {
        byPartition.keySet().removeIf(key -> !wanted.test(key.topicId, key.partition));
    }

    /// Reads a manifest and all its pages from the store, without the cache.
    public CompletableFuture<Manifest> read(ObjectAddress address) {
        return read(address, Map.of());
    }

    private Optional<Entry> find(Key key, ObjectAddress address) {
        List<Entry> entries = byPartition.getOrDefault(key, List.of());
        for (int i = 0; i < entries.size(); i++) {
            if (!entries.get(i).address.equals(address)) continue;
            Collections.swap(entries, 0, i);
            return Optional.of(entries.getFirst());
        }
        return Optional.empty();
    }

    private void add(Key key, Entry entry) {
        List<Entry> entries = byPartition.computeIfAbsent(key, _ -> new ArrayList<>(KEPT));
        if (entries.size() == KEPT) entries.removeLast();
        entries.addFirst(entry);
    }

    private synchronized void remove(Key key, Entry entry) {
        List<Entry> entries = byPartition.get(key);
        if (entries != null) entries.remove(entry);
    }

    private CompletableFuture<Manifest> read(ObjectAddress address, Map<ObjectAddress, Manifest.Page> known) {
        return get(address, ManifestCodec::decodeRoot).thenCompose(root -> {
            List<Manifest.Page> pages = new ArrayList<>();
            CompletableFuture<?> done = CompletableFuture.completedFuture(null);
            for (List<ObjectAddress> some : PARALLEL_PAGES.split(root.pages())) {
                done = done.thenCompose(_ -> readPages(some, known)).thenAccept(pages::addAll);
            }
            return done.thenApply(_ -> root.with(pages));
        });
    }

    private CompletableFuture<List<Manifest.Page>> readPages(
            List<ObjectAddress> addresses, Map<ObjectAddress, Manifest.Page> known) {
        List<CompletableFuture<Manifest.Page>> reads = new ArrayList<>();
        for (ObjectAddress address : addresses) {
            Manifest.Page page = known.get(address);
            reads.add(page == null ? get(address, ManifestCodec::decodePage) : CompletableFuture.completedFuture(page));
        }
        return Results.ofAll(reads);
    }

    private <T> CompletableFuture<T> get(ObjectAddress address, BiFunction<byte[], ObjectAddress, T> decoder) {
        try {
            ObjectStore store = stores.of(address.url());
            ObjectAddress absolute = new ObjectAddress(store.url(), address.key());
            return store.find(address.key())
                    .thenApply(found -> decoder.apply(
                            found.orElseThrow(() -> new StoreFailure(
                                    StoreFailure.Kind.NO_SUCH_OBJECT,
                                    "Cannot read " + store.url() + "/" + address.key()
                                            + ": the object does not exist.")),
                            absolute));
        } catch (RuntimeException noStore) {
            return CompletableFuture.failedFuture(noStore);
        }
    }
}
