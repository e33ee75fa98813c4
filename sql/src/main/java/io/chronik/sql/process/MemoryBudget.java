package io.chronik.sql.process;

/// How a child's resident memory is divided. DuckDB's limit leaves room, because it does not cover all allocations.
record MemoryBudget(long residentBytes) {
    private static final long MIB = 1 << 20;

    /// Classes, compiled code, thread stacks and DuckDB's library.
    private static final long OVERHEAD_BYTES = 96 * MIB;

    static MemoryBudget defaultFor(long machineBytes) {
        return new MemoryBudget(Math.clamp(machineBytes / 8, 512 * MIB, 4096 * MIB));
    }

    /// How many children fit into half of the machine's memory, from one to three. The rest is for the node, which a
    /// container's runtime may kill together with a child.
    int defaultConcurrency(long machineBytes) {
        return Math.clamp(machineBytes / 2 / residentBytes, 1, 3);
    }

    long heapBytes() {
        return Math.clamp(residentBytes / 4, 96 * MIB, 1024 * MIB);
    }

    long engineBytes() {
        return (residentBytes - heapBytes() - OVERHEAD_BYTES) / 8 * 7;
    }
}
