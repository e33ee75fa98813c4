package io.chronik.log.producer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The producers of one log, by id. All are [packed][PackedProducers] but the one that was used last, so a log with one
/// busy producer pays nothing for that. Thread-safe.
final class ProducerTable {
    private static final long[] NO_IDS = {};
    private static final byte[] NOT_PACKED = {};

    /// Ascending, and at the same indexes as `packed`.
    private long[] ids = NO_IDS;

    private final ArrayList<byte[]> packed = new ArrayList<>();
    private @Nullable ProducerEntry current;

    /// Whether `packed` lacks the changes to `current`.
    private boolean isChanged;

    synchronized @Nullable ProducerEntry get(long producerId) {
        if (current != null && current.producerId() == producerId) return current;
        int index = indexOf(producerId);
        if (index < 0) return null;
        flush();
        current = PackedProducers.unpack(packed.get(index));
        return current;
    }

    synchronized void put(ProducerEntry entry) {
        if (current == null || current.producerId() != entry.producerId()) {
            flush();
            int index = indexOf(entry.producerId());
            if (index < 0) insert(-index - 1, entry.producerId());
        }
        current = entry;
        isChanged = true;
    }

    private void insert(int index, long producerId) {
        int size = packed.size();
        if (size == ids.length) ids = Arrays.copyOf(ids, size + size / 8 + 1);
        System.arraycopy(ids, index, ids, index + 1, size - index);
        ids[index] = producerId;
        packed.add(index, NOT_PACKED);
    }

    synchronized void remove(long producerId) {
        int index = indexOf(producerId);
        if (index < 0) return;
        flush();
        current = null;
        packed.remove(index);
        System.arraycopy(ids, index + 1, ids, index, packed.size() - index);
        if (packed.size() >= ids.length / 2) return;
        ids = Arrays.copyOf(ids, packed.size());
        packed.trimToSize();
    }

    synchronized void clear() {
        ids = NO_IDS;
        packed.clear();
        packed.trimToSize();
        current = null;
    }

    synchronized int size() {
        return packed.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    /// A copy, sorted by producer id.
    synchronized List<ProducerEntry> all() {
        flush();
        return new PackedProducers(packed);
    }

    /// Those of [#all] that were last updated before `timeMs`. The others are not unpacked.
    synchronized List<ProducerEntry> updatedBefore(long timeMs) {
        flush();
        return new PackedProducers(packed.stream()
                .filter(entry -> PackedProducers.updatedMs(entry) < timeMs)
                .toList());
    }

    /// The table must not be empty.
    synchronized long lastUpdatedId() {
        flush();
        return PackedProducers.unpack(Collections.max(packed, Comparator.comparingLong(PackedProducers::updatedMs)))
                .producerId();
    }

    private int indexOf(long producerId) {
        return Arrays.binarySearch(ids, 0, packed.size(), producerId);
    }

    private void flush() {
        if (isChanged && current != null) packed.set(indexOf(current.producerId()), PackedProducers.pack(current));
        isChanged = false;
    }
}
