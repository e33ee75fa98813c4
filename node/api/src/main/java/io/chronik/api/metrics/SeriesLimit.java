package io.chronik.api.metrics;

/// How many things of a kind have series of their own. A series takes about 200 bytes while a scrape is built, so
/// each kind stays below a tenth of a large heap. Report the rest with [MetricFamilies#omit].
public enum SeriesLimit {
    OFFSETS(20_000, 8 << 10),
    PARTITIONS(20_000, 32 << 10),
    TOPICS(2_000, 64 << 10),
    SHARE_GROUPS(1_000, 256 << 10);

    private final int minCount;
    private final int heapBytesEach;

    SeriesLimit(int minCount, int heapBytesEach) {
        this.minCount = minCount;
        this.heapBytesEach = heapBytesEach;
    }

    public int count() {
        return countFor(Runtime.getRuntime().maxMemory());
    }

    public int countFor(long heapBytes) {
        return Math.clamp(heapBytes / heapBytesEach, minCount, Integer.MAX_VALUE);
    }
}
