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
    private static final int OVERHEAD_BYTES = 256;

    /// @param noun for error messages
    record Kind(String noun, int maxCount, SqlState unknown, SqlState duplicate) {}

    private final Kind kind;
    private final ToIntFunction<T> sizeBytes;
    private final Consumer<T> onRemoved;
    private final Map<String, T> byName = new HashMap<>();
    private final Map<String, Long> heapBytes = new HashMap<>();
    private final SessionMemory.Account named;

    /// Apart from the others, because the statement that closes them needs it.
    private final SessionMemory.Account unnamed;

    private long totalBytes;

    Named(Kind kind, ToIntFunction<T> sizeBytes, Consumer<T> onRemoved, SessionMemory memory) {
        this.kind = kind;
        this.sizeBytes = sizeBytes;
        this.onRemoved = onRemoved;
        named = memory.newAccount();
        unnamed = memory.newAccount();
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
        charge(name, value, 0);
        byName.put(name, value);
        totalBytes = bytes;
    }

    /// Counts the heap that `value` takes besides its text, if it is kept here.
    void setExtraBytes(T value, long extraBytes) {
        byName.forEach((name, kept) -> {
            if (kept.equals(value)) charge(name, value, extraBytes);
        });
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
        account(name).add(-heapBytes.getOrDefault(name, 0L));
        heapBytes.remove(name);
        onRemoved.accept(value);
    }

    void removeIf(Predicate<T> test) {
        for (String name : List.copyOf(byName.keySet())) if (test.test(get(name))) remove(name);
    }

    private void charge(String name, T value, long extraBytes) {
        long bytes = OVERHEAD_BYTES + 2L * (name.length() + sizeBytes.applyAsInt(value)) + extraBytes;
        account(name).add(bytes - heapBytes.getOrDefault(name, 0L));
        heapBytes.put(name, bytes);
    }

    private SessionMemory.Account account(String name) {
        return name.isEmpty() ? unnamed : named;
    }
}
