package io.chronik.iceberg.catalog;

import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/// The cluster's object store, for as long as it owns it. Methods block, and throw a `Failure`. Thread-safe.
public record NodeStore(Supplier<Optional<ObjectStore>> claimed) implements StoreCall.Store {
    private static final int PART_BYTES = 256 << 10;
    private static final int CONCURRENT_DELETIONS = 16;

    private record FileContent(String path, long sizeBytes, int crc32c) implements Content {
        @Override
        public InputStream open() throws IOException {
            return Files.newInputStream(Path.of(path));
        }
    }

    public String url() {
        return store().url();
    }

    public List<String> list(String prefix) {
        return await(store().listAll(prefix)).stream()
                .map(ObjectStore.Entry::key)
                .toList();
    }

    Optional<byte[]> find(String key) {
        return await(store().find(key));
    }

    void put(String key, byte[] bytes) {
        await(store().put(key, Content.of(bytes)));
    }

    public void delete(List<String> keys) {
        keys.stream()
                .gather(Gatherers.windowFixed(CONCURRENT_DELETIONS))
                .forEach(some -> await(CompletableFuture.allOf(
                        some.stream().map(store()::delete).toArray(CompletableFuture<?>[]::new))));
    }

    @Override
    public ObjectStore.Listing call(StoreCall call) {
        switch (call) {
            case StoreCall.ListObjects list -> {
                return await(store().list(list.prefix(), list.continuation()));
            }
            case StoreCall.Upload file ->
                await(store().put(file.key(), new FileContent(file.path(), file.sizeBytes(), file.crc32c())));
            case StoreCall.Download file -> download(file);
            case StoreCall.DeleteObjects objects -> delete(objects.keys());
        }
        return new ObjectStore.Listing(List.of(), "");
    }

    private void download(StoreCall.Download file) {
        try (OutputStream out = Files.newOutputStream(Path.of(file.path()))) {
            if (file.sizeBytes() < 0) {
                out.write(await(store().get(file.key())));
                return;
            }
            int[] parts = LongStream.iterate(file.sizeBytes(), left -> left > 0, left -> left - PART_BYTES)
                    .mapToInt(left -> (int) Math.min(left, PART_BYTES))
                    .toArray();
            await(store().read(file.key(), 0, parts, (index, part) -> {
                try {
                    out.write(part, 0, parts[index]);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
        } catch (IOException e) {
            throw new Failure("cannot write a temporary file: " + e, e);
        } catch (Failure e) {
            throw StoreFailure.is(e, StoreFailure.Kind.NO_SUCH_OBJECT)
                    ? TableStopped.missing(url() + "/" + file.key())
                    : e;
        }
    }

    private ObjectStore store() {
        return claimed.get()
                .orElseThrow(
                        () -> new Failure("the object store does not respond, or does not belong to this cluster"));
    }

    private static <T> T await(CompletableFuture<T> request) {
        try {
            return request.join();
        } catch (CompletionException e) {
            throw new Failure(StoreFailure.in(e).map(StoreFailure::getMessage).orElse(e.toString()), e);
        }
    }
}
