package io.chronik.objectstore;

import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreMeter.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A store on the heap, with faults on demand. Thread-safe. Unless it is held, a request completes in the calling
/// thread.
public final class MemoryStore implements ObjectStore {
    private final String url;
    private final ConcurrentSkipListMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<Runnable> held = new ArrayList<>();
    private Predicate<Call> holds = _ -> false;
    private volatile Function<Call, @Nullable Kind> failsBefore = _ -> null;
    private volatile Function<Call, @Nullable Kind> failsAfter = _ -> null;

    /// @param key the prefix, for a listing
    public record Call(Operation operation, String key) {}

    public MemoryStore() {
        this("s3://memory/test");
    }

    public MemoryStore(String url) {
        this.url = url;
    }

    /// The live objects, to inspect, damage or remove.
    public NavigableMap<String, byte[]> objects() {
        return objects;
    }

    /// All requests so far, in order.
    public synchronized List<Call> calls() {
        return List.copyOf(calls);
    }

    public long count(Operation operation) {
        return calls().stream().filter(call -> call.operation() == operation).count();
    }

    /// Fails every request until [#heal()].
    public void fail(Kind kind) {
        fail(kind, _ -> true);
    }

    /// Fails the matching requests without any effect.
    public void fail(Kind kind, Predicate<Call> which) {
        failsBefore = call -> which.test(call) ? kind : null;
    }

    /// Fails the matching requests after they have taken effect, as if the response were lost.
    public void failAfterEffect(Kind kind, Predicate<Call> which) {
        failsAfter = call -> which.test(call) ? kind : null;
    }

    public void heal() {
        failsBefore = _ -> null;
        failsAfter = _ -> null;
    }

    /// Keeps the matching requests waiting, without effect, until [#release()].
    public synchronized void hold(Predicate<Call> which) {
        holds = which;
    }

    public synchronized int heldCount() {
        return held.size();
    }

    /// Stops holding requests, and runs the held ones in the calling thread.
    public void release() {
        List<Runnable> released;
        synchronized (this) {
            holds = _ -> false;
            released = List.copyOf(held);
            held.clear();
        }
        released.forEach(Runnable::run);
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return call(Operation.PUT, key, () -> {
                    byte[] bytes;
                    try (InputStream in = content.open()) {
                        bytes = in.readAllBytes();
                    } catch (IOException | RuntimeException e) {
                        throw new StoreFailure(Kind.CONTENT, "Cannot read the content of " + key + ": " + e, e);
                    }
                    if (bytes.length != content.sizeBytes() || Content.of(bytes).crc32c() != content.crc32c()) {
                        throw new StoreFailure(
                                Kind.CONTENT, "The content of " + key + " does not match its size or checksum.");
                    }
                    objects.put(key, bytes);
                    return true;
                })
                .thenAccept(_ -> {});
    }

    @Override
    public CompletableFuture<byte[]> get(String key) {
        return call(Operation.GET, key, () -> existing(key).clone());
    }

    @Override
    public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
        return call(Operation.GET, key, () -> {
                    byte[] bytes = existing(key);
                    long start = position;
                    for (int index = 0; index < partSizes.length; index++) {
                        long end = start + partSizes[index];
                        if (end > bytes.length)
                            throw new StoreFailure(Kind.DAMAGED_OBJECT, url + "/" + key + " is shorter than expected.");
                        sink.accept(index, Arrays.copyOfRange(bytes, (int) start, (int) end));
                        start = end;
                    }
                    return true;
                })
                .thenAccept(_ -> {});
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String continuation) {
        return call(Operation.LIST, prefix, () -> shuffledPage(objects, prefix, continuation, 1000));
    }

    /// A page of a listing that is as unordered as that of a directory bucket.
    public static Listing shuffledPage(Map<String, byte[]> objects, String prefix, String continuation, int size) {
        NavigableMap<String, Entry> byToken = new TreeMap<>();
        objects.forEach((key, bytes) -> {
            if (key.startsWith(prefix))
                byToken.put(key.hashCode() * 0x9E3779B9 + " " + key, new Entry(key, bytes.length, -1));
        });
        var rest = List.copyOf(byToken.tailMap(continuation, false).entrySet());
        return new Listing(
                rest.stream().limit(size).map(Map.Entry::getValue).toList(),
                rest.size() > size ? rest.get(size - 1).getKey() : "");
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return call(Operation.DELETE, key, () -> objects.remove(key) != null).thenAccept(_ -> {});
    }

    /// Does nothing, so that several nodes, and a node that restarts, can share the store.
    @Override
    public void close() {}

    private byte[] existing(String key) {
        byte[] bytes = objects.get(key);
        if (bytes == null) throw new StoreFailure(Kind.NO_SUCH_OBJECT, url + "/" + key + " does not exist.");
        return bytes;
    }

    private <T> CompletableFuture<T> call(Operation operation, String key, Supplier<T> effect) {
        Call call = new Call(operation, key);
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            try {
                inject(failsBefore.apply(call), call);
                T value = effect.get();
                inject(failsAfter.apply(call), call);
                result.complete(value);
            } catch (RuntimeException e) {
                result.completeExceptionally(StoreFailure.in(e)
                        .orElseGet(() -> new StoreFailure(
                                Kind.DAMAGED_OBJECT, "Cannot read " + key + ": " + e.getMessage(), e)));
            }
        };
        synchronized (this) {
            calls.add(call);
            if (holds.test(call)) {
                held.add(run);
                return result;
            }
        }
        run.run();
        return result;
    }

    private void inject(@Nullable Kind kind, Call call) {
        if (kind != null)
            throw new StoreFailure(
                    kind, "Injected " + kind + " for " + call.operation() + " " + url + "/" + call.key() + ".");
    }
}
