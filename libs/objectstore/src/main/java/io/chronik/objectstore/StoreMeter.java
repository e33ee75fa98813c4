package io.chronik.objectstore;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/// Counts the requests, bytes and failures of the stores that it wraps. Thread-safe.
public final class StoreMeter {
    /// `GET` covers whole objects and ranges.
    public enum Operation {
        PUT,
        GET,
        LIST,
        DELETE
    }

    private final Map<Operation, Counts> counts = new EnumMap<>(Operation.class);
    private final BiConsumer<Operation, StoreFailure> listener;

    private static final class Counts {
        final LongAdder requests = new LongAdder();
        final LongAdder bytes = new LongAdder();
        final Map<StoreFailure.Kind, LongAdder> failures = new ConcurrentHashMap<>();
    }

    public StoreMeter() {
        this((_, _) -> {});
    }

    /// @param listener told of each failure on a thread of the store, before the caller is
    public StoreMeter(BiConsumer<Operation, StoreFailure> listener) {
        this.listener = listener;
        for (Operation operation : Operation.values()) counts.put(operation, new Counts());
    }

    public ObjectStore wrap(ObjectStore store) {
        return new Metered(store);
    }

    /// Requests that were started. A store's own retries are not included.
    public long requests(Operation operation) {
        return of(operation).requests.sum();
    }

    /// Bytes of the objects that were written, and of the objects and parts that arrived.
    public long bytes(Operation operation) {
        return of(operation).bytes.sum();
    }

    public long failures(Operation operation, StoreFailure.Kind kind) {
        LongAdder count = of(operation).failures.get(kind);
        return count == null ? 0 : count.sum();
    }

    private Counts of(Operation operation) {
        return requireNonNull(counts.get(operation));
    }

    private <T> CompletableFuture<T> count(Operation operation, CompletableFuture<T> request, ToLongFunction<T> bytes) {
        Counts own = of(operation);
        own.requests.increment();
        return request.whenComplete((result, thrown) -> {
            if (thrown == null) {
                own.bytes.add(bytes.applyAsLong(result));
                return;
            }
            StoreFailure.in(thrown).ifPresent(failure -> {
                own.failures
                        .computeIfAbsent(failure.kind(), _ -> new LongAdder())
                        .increment();
                listener.accept(operation, failure);
            });
        });
    }

    private final class Metered implements ObjectStore {
        private final ObjectStore store;

        Metered(ObjectStore store) {
            this.store = store;
        }

        @Override
        public String url() {
            return store.url();
        }

        @Override
        public CompletableFuture<Void> put(String key, Content content) {
            return count(Operation.PUT, store.put(key, content), _ -> content.sizeBytes());
        }

        @Override
        public CompletableFuture<byte[]> get(String key) {
            return count(Operation.GET, store.get(key), bytes -> bytes.length);
        }

        @Override
        public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
            PartSink counting = new PartSink() {
                @Override
                public void accept(int index, byte[] part) {
                    of(Operation.GET).bytes.add(partSizes[index]);
                    sink.accept(index, part);
                }

                @Override
                public byte[] bufferFor(int sizeBytes) {
                    return sink.bufferFor(sizeBytes);
                }
            };
            return count(Operation.GET, store.read(key, position, partSizes, counting), _ -> 0);
        }

        @Override
        public CompletableFuture<Listing> list(String prefix, String continuation) {
            return count(Operation.LIST, store.list(prefix, continuation), _ -> 0);
        }

        @Override
        public CompletableFuture<Void> delete(String key) {
            return count(Operation.DELETE, store.delete(key), _ -> 0);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
