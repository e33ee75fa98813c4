package io.chronik.search.query.aggregation;

import org.jspecify.annotations.Nullable;

/// Counts different values: exactly while a [LongCounts] has room, and then with HyperLogLog, whose standard error is
/// 0.4 % at this size.
final class DistinctValues {
    private static final int INDEX_BITS = 16;

    private final LongCounts exact;
    private byte @Nullable [] registers;

    DistinctValues(LongCounts exact) {
        this.exact = exact;
    }

    void add(long value) {
        if (registers == null) {
            if (exact.add(value, 1)) return;
            byte[] first = new byte[1 << INDEX_BITS];
            exact.forEach((key, _) -> observe(first, key));
            registers = first;
        }
        observe(registers, value);
    }

    boolean isEstimate() {
        return registers != null;
    }

    long count() {
        if (registers == null) return exact.size();
        double sum = 0;
        for (byte register : registers) sum += Math.scalb(1.0, -register);
        // With over 15 values for each register, the estimate needs no correction for small counts.
        return Math.round(registers.length / sum * registers.length / (2 * Math.log(2)));
    }

    private static void observe(byte[] registers, long value) {
        long hash = LongCounts.hash(value);
        int index = (int) (hash >>> (Long.SIZE - INDEX_BITS));
        registers[index] = (byte) Math.max(registers[index], Long.numberOfLeadingZeros(hash << INDEX_BITS) + 1);
    }
}
