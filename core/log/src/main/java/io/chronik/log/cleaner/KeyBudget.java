package io.chronik.log.cleaner;

import io.chronik.log.config.LogStoreOptions;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.function.LongSupplier;

/// Shrinks the key map of a compaction to half of the free heap. Fewer keys only cost more reads.
final class KeyBudget {
    private static final int MIN_KEYS = 1 << 14;
    /// Garbage counts as used heap, and must not bring compaction to a halt.
    private static final int MAX_SHRINKING = 16;

    private KeyBudget() {}

    /// The number of keys for sources that span `offsets`. Small ones do not load the JVM's management classes.
    static int keys(int maxKeys, long offsets, LongSupplier freeBytes) {
        int minKeys = Math.max(MIN_KEYS, maxKeys / MAX_SHRINKING);
        if (Math.min(maxKeys, offsets) <= minKeys) return maxKeys;
        return Math.clamp(freeBytes.getAsLong() / 2 / LogStoreOptions.KEY_BYTES, minKeys, maxKeys);
    }

    /// The room for long-lived objects. Young generations support no threshold.
    static long freeHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .map(MemoryPoolMXBean::getUsage)
                .filter(usage -> usage.getMax() > 0)
                .mapToLong(usage -> usage.getMax() - usage.getUsed())
                .min()
                .orElseGet(Runtime.getRuntime()::freeMemory);
    }
}
