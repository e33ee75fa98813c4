package io.chronik.objectstore;

/// Tests that use a [MemoryStore] rely on it to behave like the real ones.
class MemoryStoreTest extends StoreContract {
    private final MemoryStore store = new MemoryStore();

    @Override
    protected ObjectStore store() {
        return store;
    }
}
