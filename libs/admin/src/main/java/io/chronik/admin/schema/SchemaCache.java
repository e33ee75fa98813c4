package io.chronik.admin.schema;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Remembers parsed schemas and failed lookups, bounded in number and size. Thread-safe. What a lookup returns depends
/// on the user's permissions, so users must not share a cache.
public final class SchemaCache {
    /// A change of the registry, of a topic's binding or of a permission takes effect after this time.
    static final long TTL_MS = 5_000;

    /// A registry that does not respond costs a timeout, so it is left alone for longer.
    static final long OUTAGE_TTL_MS = 30_000;

    static final int MAX_ENTRIES = 1_000;
    private static final Cap MAX_READERS = Cap.of("schemas.readers", 200, 1);
    private static final Cap MAX_VIEWS = Cap.of("schemas.views", 50, 1);
    private static final long MAX_CHARS = SchemaLimits.MAX_TOTAL_BYTES;

    /// The topic is part of the key, because the same id can name different schemas in different contexts.
    record Key(String topic, RecordPart part, SchemaId id) {}

    sealed interface Lookup {
        record Found(ParsedSchema schema, long chars, SchemaLookup answer) implements Lookup {}

        /// @param isUnknown the registry does not have the schema, as opposed to not providing it
        record Miss(String reason, boolean isUnknown, SchemaLookup answer) implements Lookup {}

        SchemaLookup answer();
    }

    /// @param schema the answer that gave the schema, so that a reader is not used for another schema of the same id
    record Message(String topic, SchemaLookup schema, List<Integer> path) {}

    /// @param expiresMs when to ask for the later versions again
    record Reader(TypedReader typed, Optional<LaterVersions.Basis> basis, SchemaLookup answer, long expiresMs) {}

    record KeyUse(boolean isKeySchema, SchemaLookup answer, long expiresMs) {}

    record Subject(String topic, RecordPart part, LaterVersions.Basis basis, List<SchemaLookup> lookups) {}

    record Renames(FieldRenames renames, long expiresMs) {}

    /// What the renewals of a topic's entries share. Lock `versions` to use them.
    record View(LaterVersions versions, long expiresMs) {}

    private record Entry(Lookup lookup, long expiresMs) {
        long chars() {
            return lookup instanceof Lookup.Found found ? found.chars : 0;
        }
    }

    private record Outage(String reason, long expiresMs) {}

    private volatile Tables tables = new Tables();
    private @Nullable Outage outage;

    /// A decoder keeps to one of these while it asks the registry, so that no answer outlives [#clear].
    static final class Tables {
        private final BoundedCache<Key, Entry> entries = new BoundedCache<>(MAX_CHARS);
        final BoundedCache<Message, Reader> readers = new BoundedCache<>(MAX_READERS);
        final BoundedCache<Message, KeyUse> keyUses = new BoundedCache<>(MAX_ENTRIES);
        final BoundedCache<Subject, Renames> renames = new BoundedCache<>(MAX_VIEWS);
        final BoundedCache<String, View> views = new BoundedCache<>(MAX_VIEWS);

        /// Null if there is none that is valid at this time.
        @Nullable
        Lookup get(Key key, long nowMs) {
            Entry entry = entries.get(key);
            return entry != null && nowMs < entry.expiresMs ? entry.lookup : null;
        }

        @Nullable
        Lookup evenIfExpired(Key key) {
            return get(key, Long.MIN_VALUE);
        }

        void put(Key key, Lookup lookup, long expiresMs) {
            Entry entry = new Entry(lookup, expiresMs);
            entries.put(key, entry, Math.max(entry.chars(), MAX_CHARS / MAX_ENTRIES));
        }
    }

    Tables tables() {
        return tables;
    }

    void clear() {
        tables = new Tables();
    }

    synchronized void onOutage(String reason, long nowMs) {
        outage = new Outage(reason, nowMs + OUTAGE_TTL_MS);
    }

    /// Why the registry is not asked at this time.
    synchronized Optional<String> outage(long nowMs) {
        return outage != null && nowMs < outage.expiresMs ? Optional.of(outage.reason) : Optional.empty();
    }
}
