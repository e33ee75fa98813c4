package io.chronik.base;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// A thread-safe cache that evicts the least recently used entries beyond a total size, in any unit. The newest entry
/// always stays.
public final class BoundedCache<K, V> {
    private record Sized<V>(V value, long size) {}

    private final Map<K, Sized<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final LongPredicate isTooLarge;
    private long totalSize;

    public BoundedCache(long maxSize) {
        this.isTooLarge = size -> size > maxSize;
    }

    public BoundedCache(Cap maxSize) {
        this.isTooLarge = size -> maxSize.limit(size) < size;
    }

    public synchronized @Nullable V get(K key) {
        Sized<V> entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    public synchronized void remove(K key) {
        Sized<V> removed = entries.remove(key);
        if (removed != null) totalSize -= removed.size();
    }

    public synchronized void put(K key, V value, long size) {
        Sized<V> replaced = entries.put(key, new Sized<>(value, size));
        totalSize += size - (replaced == null ? 0 : replaced.size());
        Iterator<Sized<V>> oldestFirst = entries.values().iterator();
        while (entries.size() > 1 && isTooLarge.test(totalSize)) {
            totalSize -= oldestFirst.next().size();
            oldestFirst.remove();
        }
    }
}
