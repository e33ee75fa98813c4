package io.chronik.base;

import java.math.BigDecimal;
import java.util.Locale;

/// How much heap one kind of state may take: `percent` of `heapBytes`, the heap of node `nodeId`, which is the
/// smallest in the cluster. Only the fraction `share` of that is available where the rest is kept free for a
/// failover.
public record MemoryLimit(MemoryKind kind, double percent, long heapBytes, int nodeId, double share) {
    /// Existing objects may grow beyond the limit by this fraction of it, so that they keep working at the limit.
    public static final double RESERVE = 0.25;

    private static final int MAX_NAME_CHARS = 200;
    private static final double KIB = 1024;
    private static final double MIB = 1024 * KIB;

    public long bytes() {
        return (long) (heapBytes * percent / 100 * share);
    }

    MemoryLimit withShare(double changed) {
        return new MemoryLimit(kind, percent, heapBytes, nodeId, changed);
    }

    /// Says why `what`, which would take `neededBytes` more, is rejected, and what to do about it.
    public String rejection(String what, long neededBytes, long usedBytes) {
        return String.format(
                Locale.ROOT,
                "%s needs %s, but %s already take %s of their memory limit of %s"
                        + " (%s=%s of the %s heap of node %d%s)."
                        + " %s, give that node a larger heap (CHRONIK_HEAP_OPTS=-Xmx...), or raise the setting.",
                what,
                size(neededBytes),
                kind.contents(),
                size(usedBytes),
                size(bytes()),
                kind.setting(),
                BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString(),
                size(heapBytes),
                nodeId,
                share < 1 ? ", less what is kept free for a failover" : "",
                kind.remedy());
    }

    /// A name that a client chose, short enough for a message.
    public static String quoted(String name) {
        return "'" + (name.length() <= MAX_NAME_CHARS ? name : name.substring(0, MAX_NAME_CHARS) + "...") + "'";
    }

    private static String size(long bytes) {
        return bytes < MIB
                ? String.format(Locale.ROOT, "%.1f KiB", bytes / KIB)
                : String.format(Locale.ROOT, "%.1f MiB", bytes / MIB);
    }
}
