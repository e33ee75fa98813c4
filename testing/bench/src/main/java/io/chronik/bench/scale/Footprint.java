package io.chronik.bench.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// What a node holds, for [Churn].
record Footprint(double heapMb, int threads, int descriptors, double diskMb) {
    /// The figures that have grown by more than their tolerance since `earlier`, in words.
    List<String> leaksSince(Footprint earlier) {
        List<String> leaks = new ArrayList<>();
        if (heapMb > earlier.heapMb + 2) leaks.add("the heap grew by more than 2 MB");
        if (threads > earlier.threads + 8) leaks.add("more than 8 threads were added");
        if (descriptors > earlier.descriptors + 32) leaks.add("more than 32 descriptors were added");
        if (diskMb > earlier.diskMb + 2) leaks.add("the files grew by more than 2 MB");
        return leaks;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "heap %.1f MB, %d threads, %d descriptors, disk %.2f MB",
                heapMb,
                threads,
                descriptors,
                diskMb);
    }
}
