package io.chronik.sql.process;

/// How a child's resident memory is divided. DuckDB's limit leaves room, because it does not cover all allocations.
record EngineMemory(long residentBytes) {
    private static final long MIB = 1 << 20;

    /// Classes, compiled code, thread stacks and DuckDB's library.
    private static final long OVERHEAD_BYTES = 96 * MIB;

    private static final long MIN_THREAD_BYTES = 30 * MIB;
    private static final int MAX_DEFAULT_THREADS = 8;

    /// Each thread holds memory that DuckDB cannot spill.
    int defaultThreads(int cores) {
        return Math.clamp(engineBytes() / MIN_THREAD_BYTES, 1, Math.min(cores, MAX_DEFAULT_THREADS));
    }

    long heapBytes() {
        return Math.clamp(residentBytes / 4, 96 * MIB, 1024 * MIB);
    }

    long engineBytes() {
        return (residentBytes - heapBytes() - OVERHEAD_BYTES) / 8 * 7;
    }
}
