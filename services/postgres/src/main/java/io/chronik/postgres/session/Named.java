package io.chronik.postgres.session;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// The prepared statements or the portals of a session, within limits. The unnamed one is replaced by the next.
final class Named<T> {
    private static final int MAX_BYTES = 2 << 20;

    /// @param noun for error messages
    record Kind(String noun, int maxCount, SqlState unknown, SqlState duplicate) {}

    private final Kind kind;
    private final ToIntFunction<T> sizeBytes;
    private final Consumer<T> onRemoved;
    private final Map<String, T> byName = new HashMap<>();
    private long totalBytes;

    Named(Kind kind, ToIntFunction<T> sizeBytes, Consumer<T> onRemoved) {
        this.kind = kind;
        this.sizeBytes = sizeBytes;
        this.onRemoved = onRemoved;
    }

    void add(String name, T value) {
        if (name.isEmpty()) remove(name);
        if (byName.containsKey(name))
            throw new PgError(kind.duplicate(), kind.noun() + " \"" + name + "\" already exists");
        long bytes = totalBytes + name.length() + sizeBytes.applyAsInt(value);
        if (!name.isEmpty() && (byName.size() >= kind.maxCount() || bytes > MAX_BYTES))
            throw new PgError(
                    SqlState.LIMIT_EXCEEDED,
                    "a session can have " + kind.maxCount() + " " + kind.noun() + "s of " + MAX_BYTES
                            + " bytes in all; close some");
        byName.put(name, value);
        totalBytes = bytes;
    }

    T get(String name) {
        T value = byName.get(name);
        if (value == null) throw new PgError(kind.unknown(), kind.noun() + " \"" + name + "\" does not exist");
        return value;
    }

    Collection<T> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    void remove(String name) {
        T value = byName.remove(name);
        if (value == null) return;
        totalBytes -= name.length() + sizeBytes.applyAsInt(value);
        onRemoved.accept(value);
    }

    void removeIf(Predicate<T> test) {
        for (String name : List.copyOf(byName.keySet())) if (test.test(get(name))) remove(name);
    }
}
