package io.chronik.log.cleaner;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The offsets of records that a later record is known to replace, with one bit for each. Fast for ascending offsets.
/// Not thread-safe.
final class ReplacedOffsets {
    private static final int PAGE_OFFSETS = 4096;
    /// A page takes about 600 bytes, so this adds under 4 bytes to each key of the map.
    private static final int KEYS_PER_PAGE = 160;

    private final int maxPages;
    private final Map<Long, BitSet> pages = new HashMap<>();
    private long pageIndex = -1;
    private @Nullable BitSet page;

    /// Beside a map of `maxKeys` keys.
    ReplacedOffsets(int maxKeys) {
        this.maxPages = Math.max(1, maxKeys / KEYS_PER_PAGE);
    }

    /// Returns false if there is no room for it.
    boolean add(long offset) {
        BitSet bits = pageOf(offset);
        if (bits == null) {
            if (pages.size() == maxPages) return false;
            bits = new BitSet(PAGE_OFFSETS);
            pages.put(pageIndex, bits);
            page = bits;
        }
        bits.set((int) (offset % PAGE_OFFSETS));
        return true;
    }

    boolean contains(long offset) {
        BitSet bits = pageOf(offset);
        return bits != null && bits.get((int) (offset % PAGE_OFFSETS));
    }

    /// Whether it has any offset in [fromOffset, toOffset).
    boolean hasAnyIn(long fromOffset, long toOffset) {
        for (Map.Entry<Long, BitSet> each : pages.entrySet()) {
            long baseOffset = each.getKey() * PAGE_OFFSETS;
            if (baseOffset >= toOffset || baseOffset + PAGE_OFFSETS <= fromOffset) continue;
            int next = each.getValue().nextSetBit((int) Math.max(0, fromOffset - baseOffset));
            if (next >= 0 && baseOffset + next < toOffset) return true;
        }
        return false;
    }

    private @Nullable BitSet pageOf(long offset) {
        if (offset / PAGE_OFFSETS != pageIndex) {
            pageIndex = offset / PAGE_OFFSETS;
            page = pages.get(pageIndex);
        }
        return page;
    }
}
