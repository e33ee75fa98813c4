package io.chronik.log.producer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The producers of one log, by id. All are [packed][PackedProducers] but the one that was used last, so a log with
/// one busy producer pays nothing for that. Thread-safe.
final class ProducerTable {
    /// Adding or removing a producer copies one page.
    private static final int PAGE_PRODUCERS = 128;

    /// Ascending, and none is empty.
    private final List<ProducerPage> pages = new ArrayList<>(0);

    private int size;
    private @Nullable ProducerEntry current;
    /// Whether its page lacks the changes to `current`.
    private boolean isChanged;

    synchronized @Nullable ProducerEntry get(long producerId) {
        if (current != null && current.producerId() == producerId) return current;
        if (size == 0) return null;
        ProducerPage page = pages.get(pageOf(producerId));
        int index = page.indexOf(producerId);
        if (index < 0) return null;
        flush();
        current = PackedProducers.unpack(page.get(index));
        return current;
    }

    synchronized void put(ProducerEntry entry) {
        if (current == null || current.producerId() != entry.producerId()) {
            flush();
            addIfAbsent(entry.producerId());
        }
        current = entry;
        isChanged = true;
    }

    private void addIfAbsent(long producerId) {
        if (size == 0) pages.add(new ProducerPage());
        int at = pageOf(producerId);
        ProducerPage page = pages.get(at);
        int index = page.indexOf(producerId);
        if (index >= 0) return;
        page.insert(-index - 1, producerId);
        size++;
        if (page.size() > PAGE_PRODUCERS) pages.add(at + 1, page.split());
    }

    synchronized void remove(long producerId) {
        if (size == 0) return;
        int at = pageOf(producerId);
        ProducerPage page = pages.get(at);
        int index = page.indexOf(producerId);
        if (index < 0) return;
        flush();
        current = null;
        page.remove(index);
        size--;
        if (page.size() == 0) pages.remove(at);
    }

    synchronized void clear() {
        pages.clear();
        size = 0;
        current = null;
    }

    synchronized int size() {
        return size;
    }

    boolean isEmpty() {
        return size() == 0;
    }

    /// A copy, sorted by producer id.
    synchronized List<ProducerEntry> all() {
        return new PackedProducers(packed());
    }

    /// The entries of [#all] that were last updated before `timeMs`. The others are not unpacked.
    synchronized List<ProducerEntry> updatedBefore(long timeMs) {
        return new PackedProducers(packed().stream()
                .filter(entry -> PackedProducers.updatedMs(entry) < timeMs)
                .toList());
    }

    /// The table must not be empty.
    synchronized long lastUpdatedId() {
        return PackedProducers.unpack(Collections.max(packed(), Comparator.comparingLong(PackedProducers::updatedMs)))
                .producerId();
    }

    private List<byte[]> packed() {
        flush();
        List<byte[]> all = new ArrayList<>(size);
        for (ProducerPage page : pages) all.addAll(page.entries());
        return all;
    }

    /// The index of the last page that does not begin above `producerId`, or else 0.
    private int pageOf(long producerId) {
        int low = 0;
        for (int high = pages.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (pages.get(middle).firstId() <= producerId) low = middle;
            else high = middle - 1;
        }
        return low;
    }

    private void flush() {
        if (isChanged && current != null) {
            ProducerPage page = pages.get(pageOf(current.producerId()));
            page.set(page.indexOf(current.producerId()), PackedProducers.pack(current));
        }
        isChanged = false;
    }
}
