package io.chronik.search.index;

import io.chronik.base.Cap;
import io.chronik.search.mapping.LastRecordOfKey;
import io.chronik.search.mapping.LastRecordOfKey.State;
import io.chronik.search.mapping.RecordMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FilterDirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;

/// Keeps one visible document for each key of a compacted topic: that of the record which [RecordKeys] calls the
/// latest. The result does not depend on the order in which the partitions are read. Not thread-safe.
final class LatestRecords {
    private static final Cap MAX_UNREFRESHED = Cap.of("search.unrefreshed.keys", 16_384, 1);

    private final IndexStore store;
    private final RecordMapper mapper;

    /// All entries of the keys whose changes the store's reader may lack.
    private final Map<BytesRef, List<LastRecordOfKey>> unrefreshed = new HashMap<>();

    /// Keyed by partition: the offsets of shadowed records that have become the latest, and so must be read again.
    private final Map<Integer, NavigableSet<Long>> returning = new HashMap<>();

    private boolean isReaderStale = true;
    private boolean needsReview = true;

    /// Whether a key can have several entries, for partitions or for schema ids.
    private boolean hasRivals;

    LatestRecords(IndexStore store, RecordMapper mapper, boolean hasKeySchemas) {
        hasRivals = hasKeySchemas;
        this.store = store;
        this.mapper = mapper;
    }

    void onPartitionCount(int count) {
        hasRivals |= count > 1;
    }

    /// Call it after documents were deleted by their offsets.
    void onRemoved() {
        forget();
        needsReview = true;
    }

    /// Frees the memory for recent changes.
    void forget() {
        unrefreshed.clear();
        isReaderStale = true;
    }

    /// @param document the fields of the record, which count only if it is the latest and no delete
    void put(BytesRef key, LastRecordOfKey record, List<IndexableField> document) throws IOException {
        hasRivals |= record.encoding() != LastRecordOfKey.PLAIN;
        if (!hasRivals) {
            isReaderStale = true;
            write(key, record, document);
            return;
        }
        List<LastRecordOfKey> before = find(key);
        List<LastRecordOfKey> entries = new ArrayList<>(List.of(record));
        for (LastRecordOfKey other : before) {
            if (!other.competesWith(record)) entries.add(other);
        }
        LastRecordOfKey latest = LastRecordOfKey.latestOf(entries);
        for (int i = 0; i < entries.size(); i++) {
            LastRecordOfKey entry = entries.get(i);
            boolean loses = entry.state() == State.SHOWN && !entry.equals(latest);
            if (loses) entries.set(i, entry.shadowed());
            if (loses || i == 0) write(key, entries.get(i), document);
        }
        unrefreshed.put(key, entries);
        for (LastRecordOfKey entry : before) returning(entry.partition()).remove(entry.offset());
        noteIfReturning(latest);
    }

    /// The offsets that [#put] needs again.
    NavigableSet<Long> returning(int partition) {
        return returning.computeIfAbsent(partition, _ -> new TreeSet<>());
    }

    /// Finds the records that have become the latest, because those that shadowed them were removed.
    void review() throws IOException {
        if (!needsReview || !hasRivals) return;
        forget();
        returning.clear();
        DirectoryReader reader = acquire();
        try {
            IndexReader all = FilterDirectoryReader.unwrap(reader);
            LastRecordOfKey.forEachShadowed(
                    all, key -> noteIfReturning(LastRecordOfKey.latestOf(LastRecordOfKey.find(all, key))));
        } finally {
            reader.decRef();
        }
        needsReview = false;
    }

    private void noteIfReturning(LastRecordOfKey latest) {
        if (latest.state() == State.SHADOWED) returning(latest.partition()).add(latest.offset());
    }

    private List<LastRecordOfKey> find(BytesRef key) throws IOException {
        List<LastRecordOfKey> known = unrefreshed.get(key);
        if (known != null) return known;
        if (MAX_UNREFRESHED.isReachedBy(unrefreshed.size())) forget();
        DirectoryReader reader = acquire();
        try {
            return LastRecordOfKey.find(FilterDirectoryReader.unwrap(reader), key);
        } finally {
            reader.decRef();
        }
    }

    private DirectoryReader acquire() throws IOException {
        if (isReaderStale) store.refresh();
        isReaderStale = false;
        return store.acquire();
    }

    private void write(BytesRef key, LastRecordOfKey entry, List<IndexableField> document) throws IOException {
        List<IndexableField> fields =
                entry.state() == State.SHOWN ? document : mapper.place(entry.address(), entry.timestampMs());
        fields.addAll(entry.fields(key));
        store.replace(entry.term(key), fields);
    }
}
