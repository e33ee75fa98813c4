package io.chronik.api.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Divides the memory of a container among a node and its child processes (`docs/design/queries.md`). Sizes
/// are resident memory without mapped files, which the kernel can reclaim. Pure.
///
/// @param heapBytes the node's maximum heap, which includes the caches of indexes and of tiered storage
/// @param bufferBytes the node's pools outside the heap: the tails of the logs, and requests in progress
public record ProcessBudget(long totalBytes, long heapBytes, long bufferBytes, Explicit explicit) {
    public static final String TOTAL = "chronik.memory.budget.bytes";
    public static final String SQL_MEMORY = "chronik.sql.memory.bytes";
    public static final String SQL_CONCURRENCY = "chronik.sql.max.concurrent.queries";
    public static final String SEARCH_HEAP = "chronik.search.heap.bytes";

    private static final long MIB = 1 << 20;

    /// The memory for the sentinel, and one `chronik` command or probe.
    public static final long TOOLS_BYTES = 72 * MIB;

    /// A JVM's classes, compiler, compiled code and thread stacks.
    private static final long JVM_BYTES = 104 * MIB;

    private static final long MIN_SQL_BYTES = 256 * MIB;
    private static final long MIN_SEARCH_HEAP_BYTES = 128 * MIB;

    /// Two SQL processes below this size would fail queries that one larger process can run.
    private static final long MIN_SHARED_SQL_BYTES = 336 * MIB;

    /// The operator's settings, which apply even if they do not fit. Each is 0 if it is not set.
    public record Explicit(long sqlBytes, int concurrency, long searchHeapBytes) {
        static final Explicit NONE = new Explicit(0, 0, 0);
    }

    public enum Child {
        QUERY("a SQL query", SQL_MEMORY),
        COPIER("the Parquet writer", SQL_MEMORY),
        TABLES("the writer of Iceberg tables", SQL_MEMORY),
        /// Runs for as long as the node has an index, so nothing waits for it to end.
        SEARCH("the search process", SEARCH_HEAP);

        private final String noun;
        private final String setting;

        Child(String noun, String setting) {
            this.noun = noun;
            this.setting = setting;
        }
    }

    /// The memory of one child.
    record Share(Child child, long sizeBytes) {}

    enum Admission {
        START,
        WAIT,
        /// Waiting would not help. The child can run only in memory that others do not use at the moment.
        BORROW
    }

    public long nodeBytes() {
        return jvmBytes(heapBytes) + bufferBytes;
    }

    public long childrenBytes() {
        return Math.max(0, totalBytes - nodeBytes() - TOOLS_BYTES);
    }

    /// The most queries at a time. Fewer run while other children have the memory.
    public int concurrency() {
        if (explicit.concurrency > 0) return explicit.concurrency;
        return Math.clamp(Math.min(totalBytes / 2, childrenBytes()) / queryBytes(), 1, 3);
    }

    /// The size of a query's process while no search process runs.
    public long queryBytes() {
        return sqlBytes(childrenBytes());
    }

    /// Leaves room for the smallest query, if it can.
    public long searchHeapBytes() {
        if (explicit.searchHeapBytes > 0) return explicit.searchHeapBytes;
        boolean fitsBoth = childrenBytes() >= jvmBytes(MIN_SEARCH_HEAP_BYTES) + MIN_SQL_BYTES;
        long roomBytes = (childrenBytes() - (fitsBoth ? MIN_SQL_BYTES : 0) - JVM_BYTES) / 17 * 16;
        return Math.clamp(roomBytes, MIN_SEARCH_HEAP_BYTES, Math.clamp(totalBytes / 16, 256 * MIB, 4096 * MIB));
    }

    /// The size of a child that starts beside `running`.
    long sizeBytes(Child child, List<Share> running) {
        long searchBytes = jvmBytes(searchHeapBytes());
        if (child == Child.SEARCH) return searchBytes;
        boolean hasSearch = running.stream().anyMatch(share -> share.child == Child.SEARCH);
        return sqlBytes(childrenBytes() - (hasSearch ? searchBytes : 0));
    }

    Admission admit(Child child, List<Share> running) {
        long wantedBytes = sizeBytes(child, running);
        if (sum(running) + wantedBytes <= childrenBytes()) return Admission.START;
        boolean isCountSet = child == Child.QUERY && explicit.concurrency > 0;
        for (Share other : running) {
            boolean runsBeside =
                    other.child == child ? isCountSet && other.sizeBytes <= wantedBytes : other.child == Child.SEARCH;
            if (!runsBeside) return Admission.WAIT;
        }
        boolean isSizeSet = (child == Child.SEARCH ? explicit.searchHeapBytes : explicit.sqlBytes) > 0;
        return isCountSet || isSizeSet ? Admission.START : Admission.BORROW;
    }

    /// What is left while the node and its children really use `usedBytes`. It is negative near the limit.
    long unusedBytes(long usedBytes) {
        return totalBytes - TOOLS_BYTES - usedBytes;
    }

    /// Why `child` cannot start now, as a clause.
    String shortage(Child child, List<Share> running) {
        return child.noun + " needs " + mib(sizeBytes(child, running)) + ", but only "
                + mib(Math.max(0, childrenBytes() - sum(running))) + " of the memory budget of " + mib(totalBytes)
                + " are free: " + nodeShare() + ", and other child processes " + mib(sum(running))
                + "; give the node more memory (" + TOTAL + ") or a smaller heap, or set " + child.setting;
    }

    /// A clause, if the operator's settings allow more than there is.
    Optional<String> overcommit(List<Share> running) {
        String budget = "the memory budget of " + mib(totalBytes) + " (" + TOTAL + ") is overcommitted: ";
        if (heapBytes + bufferBytes > totalBytes)
            return Optional.of(budget + nodeShare() + "; add memory, or lower the heap");
        List<Share> demanded = new ArrayList<>();
        List<String> settings = new ArrayList<>();
        if (explicit.searchHeapBytes > 0) {
            demanded.add(new Share(Child.SEARCH, sizeBytes(Child.SEARCH, demanded)));
            settings.add(SEARCH_HEAP);
        }
        if (explicit.sqlBytes > 0) settings.add(SQL_MEMORY);
        if (explicit.concurrency > 0) settings.add(SQL_CONCURRENCY);
        int queries = Math.max(explicit.concurrency, explicit.sqlBytes > 0 ? 1 : 0);
        long neededBytes = Math.max(sum(running), sum(demanded) + queries * sizeBytes(Child.QUERY, demanded));
        if (neededBytes <= childrenBytes()) return Optional.empty();
        return Optional.of(budget + nodeShare() + ", and child processes can take " + mib(neededBytes)
                + "; add memory, or lower or remove " + String.join(" or ", settings));
    }

    /// Makes room for two processes if it can, so that a query does not wait for the Parquet writer.
    private long sqlBytes(long roomBytes) {
        if (explicit.sqlBytes > 0) return explicit.sqlBytes;
        int processes = Math.max(explicit.concurrency, roomBytes >= 2 * MIN_SHARED_SQL_BYTES ? 2 : 1);
        return Math.clamp(roomBytes / processes, MIN_SQL_BYTES, Math.clamp(totalBytes / 8, 512 * MIB, 4096 * MIB));
    }

    /// The garbage collector's own memory grows with the heap.
    private static long jvmBytes(long heapBytes) {
        return heapBytes + heapBytes / 16 + JVM_BYTES;
    }

    private String nodeShare() {
        return "the node takes " + mib(nodeBytes() + TOOLS_BYTES) + " with its heap of " + mib(heapBytes);
    }

    static long sum(List<Share> shares) {
        return shares.stream().mapToLong(Share::sizeBytes).sum();
    }

    private static String mib(long bytes) {
        return bytes / MIB + " MiB";
    }
}
