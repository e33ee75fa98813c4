package io.chronik.metadata.collect;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.AbstractUnmodifiableMap;
import org.pcollections.PMap;

/// A persistent map that remembers its latest changes, so that comparing two versions, or summing one, need not visit
/// all entries. The history affects only the cost, and never a result or equality. Thread-safe.
@SuppressWarnings("ReferenceEquality") // What did not change is shared.
public final class TrackedMap<K, V> extends AbstractUnmodifiableMap<K, V> implements PMap<K, V> {
    /// A longer history starts anew. That costs each reader one scan, and so this many entries for each change.
    private static final int ENTRIES_PER_CHANGE = 8;

    private final PMap<K, V> entries;
    private final Version<K> version;
    private volatile @Nullable Sum<K, V> knownSum;

    /// Compared by identity. It refers to no values, so old ones can be collected.
    private static final class Version<K> {
        final @Nullable Version<K> previous;
        final @Nullable K changedKey;
        final int depth;

        Version(@Nullable Version<K> previous, @Nullable K changedKey) {
            this.previous = previous;
            this.changedKey = changedKey;
            this.depth = previous == null ? 0 : previous.depth + 1;
        }
    }

    private record Sum<K, V>(ToLongBiFunction<K, V> weight, long total) {
        Sum<K, V> after(K key, @Nullable V removed, @Nullable V added) {
            long less = removed == null ? 0 : weight.applyAsLong(key, removed);
            long more = added == null ? 0 : weight.applyAsLong(key, added);
            return new Sum<>(weight, total - less + more);
        }
    }

    private TrackedMap(PMap<K, V> entries, Version<K> version) {
        this.entries = entries;
        this.version = version;
    }

    /// `map` itself, if it is tracked already.
    public static <K, V> TrackedMap<K, V> of(PMap<K, V> map) {
        return map instanceof TrackedMap<K, V> tracked ? tracked : new TrackedMap<>(map, new Version<>(null, null));
    }

    /// The keys that only one of the maps has, or whose values are not the same object.
    public static <K, V> Set<K> changedKeys(PMap<K, V> before, PMap<K, V> after) {
        Set<K> keys = new LinkedHashSet<>();
        Version<K> known = of(before).version;
        Version<K> at = of(after).version;
        for (; at != null && at != known; at = at.previous) {
            if (at.changedKey != null) keys.add(at.changedKey);
        }
        if (at == null) {
            keys.addAll(before.keySet());
            keys.addAll(after.keySet());
        }
        keys.removeIf(key -> before.get(key) == after.get(key));
        return keys;
    }

    /// Later versions keep the sum up to date, as long as `weight` is the same object. It must be a pure function.
    public long sum(ToLongBiFunction<K, V> weight) {
        Sum<K, V> known = knownSum;
        if (known != null && known.weight() == weight) return known.total();
        long total = 0;
        for (Map.Entry<K, V> entry : entries.entrySet()) total += weight.applyAsLong(entry.getKey(), entry.getValue());
        knownSum = new Sum<>(weight, total);
        return total;
    }

    private TrackedMap<K, V> changed(K key, PMap<K, V> changed) {
        if (changed == entries) return this;
        boolean isFull = version.depth > size() / ENTRIES_PER_CHANGE;
        TrackedMap<K, V> next = new TrackedMap<>(changed, new Version<>(isFull ? null : version, key));
        Sum<K, V> known = knownSum;
        if (known != null) next.knownSum = known.after(key, entries.get(key), changed.get(key));
        return next;
    }

    @Override
    public TrackedMap<K, V> plus(K key, V value) {
        return changed(key, entries.plus(key, value));
    }

    @Override
    @SuppressWarnings("unchecked") // The map has the key.
    public TrackedMap<K, V> minus(Object key) {
        return containsKey(key) ? changed((K) key, entries.minus(key)) : this;
    }

    @Override
    public TrackedMap<K, V> plusAll(Map<? extends K, ? extends V> map) {
        return of(entries.plusAll(map));
    }

    @Override
    public TrackedMap<K, V> minusAll(Collection<?> keys) {
        return of(entries.minusAll(keys));
    }

    @Override
    public @Nullable V get(Object key) {
        return entries.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return entries.containsKey(key);
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return entries.entrySet();
    }
}
