package io.chronik.tiers.read;

import io.chronik.tiers.format.BlockIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which blocks stay in memory. A download reserves its room before it starts. Guarded by the [BlockCache].
///
/// A block that has not been read yet is protected for a while. So when there are more readers than room, they take
/// turns, and do not evict each other's downloads before these were of use.
final class BlockMemory {
    /// The heap of a block beside its bytes.
    private static final int OVERHEAD_BYTES = 200;

    private final ReadSettings settings;

    /// Loaded, and not read to their end. Oldest first.
    private final Set<Part> unread = new LinkedHashSet<>();

    /// Read to their end. They serve a second reader that is close behind. Oldest first.
    private final Set<Part> spent = new LinkedHashSet<>();

    /// The arrays of evicted blocks, for the next downloads. New ones would make the heap grow at the speed of the
    /// download. They fit into the room that is free or reserved.
    private final Deque<byte[]> spares = new ArrayDeque<>();

    private long loadedBytes;
    private long usedBytes;
    private long aheadBytes;
    private long spentBytes;

    BlockMemory(ReadSettings settings) {
        this.settings = settings;
    }

    long usedBytes() {
        return usedBytes;
    }

    private static long costOf(Part block) {
        return (long) (isFull(block.sizeBytes()) ? BlockIndex.BLOCK_BYTES : block.sizeBytes()) + OVERHEAD_BYTES;
    }

    /// Whether a block of this size is kept in an array of the standard size, which can be used again.
    static boolean isFull(int sizeBytes) {
        return sizeBytes > BlockIndex.BLOCK_BYTES / 4 * 3 && sizeBytes <= BlockIndex.BLOCK_BYTES;
    }

    byte @Nullable [] takeSpare() {
        return spares.poll();
    }

    /// Reserves memory for a block that a reader is waiting for.
    boolean reserve(Part block, long nowMs) {
        if (!makeRoom(costOf(block), nowMs) && usedBytes > 0) return false;
        usedBytes += costOf(block);
        return true;
    }

    /// All or none. Read-ahead leaves half of the room to the readers that wait.
    boolean reserveAhead(List<Part> blocks, long nowMs) {
        long bytes = blocks.stream().mapToLong(BlockMemory::costOf).sum();
        BooleanSupplier withinHalf = () -> aheadBytes + bytes <= settings.cacheBytes() / 2;
        evict(unread, block -> block.ahead && block.protectedUntilMs <= nowMs, withinHalf);
        if (!withinHalf.getAsBoolean() || !makeRoom(bytes, nowMs)) return false;
        for (Part block : blocks) block.ahead = true;
        usedBytes += bytes;
        aheadBytes += bytes;
        return true;
    }

    private boolean makeRoom(long bytes, long nowMs) {
        BooleanSupplier fits = () -> usedBytes + bytes <= settings.cacheBytes();
        evict(spent, block -> !block.isHeld(nowMs), fits);
        evict(unread, block -> block.protectedUntilMs <= nowMs && !block.isHeld(nowMs), fits);
        return fits.getAsBoolean();
    }

    void onLoaded(Part block, long nowMs) {
        block.usedMs = nowMs;
        block.protectedUntilMs = nowMs + settings.protectMs();
        unread.add(block);
        loadedBytes += costOf(block);
        while (!spares.isEmpty() && loadedBytes + (long) spares.size() * BlockIndex.BLOCK_BYTES > settings.cacheBytes())
            spares.pop();
    }

    /// A reader has arrived at `block`, which may still be loading.
    void onReached(Part block) {
        if (block.ahead) aheadBytes -= costOf(block);
        block.ahead = false;
    }

    /// A reader that stops inside a block may have wanted only a few records, so the rest is protected only briefly.
    void onRead(Part block, boolean toItsEnd, long nowMs) {
        onReached(block);
        block.usedMs = nowMs;
        block.protectedUntilMs = nowMs + settings.protectMs() / 10;
        if (spent.remove(block)) spentBytes -= costOf(block);
        unread.remove(block);
        (toItsEnd ? spent : unread).add(block);
        if (toItsEnd) spentBytes += costOf(block);
        // Whatever is kept, the garbage collector may have to copy.
        evict(spent, other -> other.holds == 0, () -> spentBytes <= settings.cacheBytes() / 4);
    }

    /// Frees the room of a block that was evicted or did not arrive.
    void release(Part block) {
        onReached(block);
        usedBytes -= costOf(block);
    }

    void evictUnusedSince(long timeMs) {
        evict(spent, block -> block.usedMs <= timeMs, () -> false);
        evict(unread, block -> block.usedMs <= timeMs, () -> false);
        spares.clear();
    }

    private void evict(Set<Part> blocks, Predicate<Part> mayGo, BooleanSupplier isEnough) {
        for (Iterator<Part> each = blocks.iterator(); each.hasNext() && !isEnough.getAsBoolean(); ) {
            Part block = each.next();
            if (block.pins > 0 || !mayGo.test(block)) continue;
            if (spent.contains(block)) spentBytes -= costOf(block);
            each.remove();
            release(block);
            block.detach();
            loadedBytes -= costOf(block);
            if (block.bytes != null && block.bytes.length == BlockIndex.BLOCK_BYTES) spares.push(block.bytes);
            block.bytes = null;
        }
    }
}
