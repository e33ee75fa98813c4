package io.chronik.simulator.tiers;

import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.store.Stores;
import java.util.Map;
import java.util.Optional;

/// The objects of the store at one moment, without faults or delays.
public record StoreSnapshot(MemoryStore store) implements Stores {
    public static StoreSnapshot of(Map<String, byte[]> objects) {
        MemoryStore store = new MemoryStore(SimulatedTiers.URL);
        store.objects().putAll(objects);
        return new StoreSnapshot(store);
    }

    @Override
    public Optional<ObjectStore> own() {
        return Optional.of(store);
    }

    @Override
    public ObjectStore of(String url) {
        return store;
    }
}
