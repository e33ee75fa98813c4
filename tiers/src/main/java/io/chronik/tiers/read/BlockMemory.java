package io.chronik.tiers.read;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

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
        return (long) block.sizeBytes() + OVERHEAD_BYTES;
    }

    /// For a block that a reader is waiting for.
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
    }

    private void evict(Set<Part> blocks, Predicate<Part> mayGo, BooleanSupplier isEnough) {
        for (Iterator<Part> each = blocks.iterator(); each.hasNext() && !isEnough.getAsBoolean(); ) {
            Part block = each.next();
            if (block.pins > 0 || !mayGo.test(block)) continue;
            if (spent.contains(block)) spentBytes -= costOf(block);
            each.remove();
            release(block);
            block.detach();
            block.bytes = null;
        }
    }
}
