package io.chronik.simulator.backups;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.ObjectStore.Listing;
import io.chronik.simulator.environment.SimulatedThreads;
import java.util.concurrent.CompletableFuture;

/// A store whose requests a task of `threads` can wait for.
record BlockingStore(ObjectStore store, SimulatedThreads threads) implements ObjectStore {
    @Override
    public String url() {
        return store.url();
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return threads.blocking(store.put(key, content));
    }

    @Override
    public CompletableFuture<byte[]> get(String key) {
        return threads.blocking(store.get(key));
    }

    @Override
    public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
        return threads.blocking(store.read(key, position, partSizes, sink));
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String continuation) {
        return threads.blocking(store.list(prefix, continuation));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return threads.blocking(store.delete(key));
    }

    @Override
    public void close() {}
}
