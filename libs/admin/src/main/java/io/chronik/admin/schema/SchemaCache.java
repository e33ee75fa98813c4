package io.chronik.admin.schema;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Remembers parsed schemas and failed lookups, bounded in number and size. Thread-safe. What a lookup returns depends
/// on the user's permissions, so users must not share a cache.
public final class SchemaCache {
    /// A revoked permission takes effect after this time.
    static final long SCHEMA_TTL_MS = 60_000;

    static final long MISS_TTL_MS = 5_000;

    /// A registry that does not respond costs a timeout, so it is left alone for longer.
    static final long OUTAGE_TTL_MS = 30_000;

    static final long READER_TTL_MS = 5_000;
    static final int MAX_ENTRIES = 1_000;
    private static final Cap MAX_READERS = Cap.of("schemas.readers", 200, 1);
    private static final long MAX_CHARS = SchemaLimits.MAX_TOTAL_BYTES;

    /// The subject is part of the key, because the same id can name different schemas in different contexts.
    record Key(String subject, SchemaId id) {}

    sealed interface Lookup {
        record Found(ParsedSchema schema, long chars) implements Lookup {}

        /// @param isUnknown the registry does not have the schema, as opposed to not providing it
        record Miss(String reason, boolean isUnknown) implements Lookup {}
    }

    record Message(Key schema, List<Integer> path) {}

    /// @param expiresMs when to ask whether the subject has a newer version
    record Reader(TypedReader typed, Optional<LaterVersions.Basis> basis, long expiresMs) {}

    private record Entry(Lookup lookup, long expiresMs) {
        long chars() {
            return lookup instanceof Lookup.Found found ? found.chars : 0;
        }
    }

    private final BoundedCache<Key, Entry> entries = new BoundedCache<>(MAX_CHARS);
    private final BoundedCache<Message, Reader> readers = new BoundedCache<>(MAX_READERS);
    private @Nullable Entry outage;

    @Nullable
    Reader reader(Message message) {
        return readers.get(message);
    }

    Reader put(Message message, TypedReader typed, Optional<LaterVersions.Basis> basis, long nowMs) {
        Reader reader = new Reader(typed, basis, nowMs + READER_TTL_MS);
        readers.put(message, reader, 1);
        return reader;
    }

    /// Returns null if the registry has to be asked.
    synchronized @Nullable Lookup get(Key key, long nowMs) {
        Entry entry = entries.get(key);
        if (entry != null && nowMs < entry.expiresMs) return entry.lookup;
        // Ids do not change their meaning, so an expired schema is better than none.
        if (outage != null && nowMs < outage.expiresMs) return entry == null ? outage.lookup : entry.lookup;
        return null;
    }

    synchronized void put(Key key, Lookup lookup, long nowMs) {
        Entry entry = new Entry(lookup, nowMs + (lookup instanceof Lookup.Found ? SCHEMA_TTL_MS : MISS_TTL_MS));
        entries.put(key, entry, Math.max(entry.chars(), MAX_CHARS / MAX_ENTRIES));
    }

    /// Records that the registry did not respond, and returns what to use for `key` meanwhile.
    synchronized Lookup onOutage(Key key, String reason, long nowMs) {
        outage = new Entry(new Lookup.Miss(reason, false), nowMs + OUTAGE_TTL_MS);
        return Objects.requireNonNullElse(entries.get(key), outage).lookup;
    }

    synchronized boolean hasOutage(long nowMs) {
        return outage != null && nowMs < outage.expiresMs;
    }
}
