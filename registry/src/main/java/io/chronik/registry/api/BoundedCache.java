package io.chronik.registry.api;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A thread-safe cache that evicts the least recently used entries beyond a total size. The newest entry always stays.
final class BoundedCache<K, V> {
    private record Sized<V>(V value, long sizeBytes) {}

    private final Map<K, Sized<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private long totalBytes;

    BoundedCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized @Nullable V get(K key) {
        Sized<V> entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    synchronized void put(K key, V value, long sizeBytes) {
        Sized<V> replaced = entries.put(key, new Sized<>(value, sizeBytes));
        totalBytes += sizeBytes - (replaced == null ? 0 : replaced.sizeBytes());
        Iterator<Sized<V>> oldestFirst = entries.values().iterator();
        while (totalBytes > maxBytes && entries.size() > 1) {
            totalBytes -= oldestFirst.next().sizeBytes();
            oldestFirst.remove();
        }
    }
}
