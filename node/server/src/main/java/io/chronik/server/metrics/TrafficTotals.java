package io.chronik.server.metrics;

import io.chronik.api.metrics.Distribution;
import java.util.Arrays;

/// A node's totals since its start, at the monotonic time `timeNs`.
public record TrafficTotals(long timeNs, long recordsIn, long bytesIn, long bytesOut, Durations fsyncs) {
    /// A snapshot of a distribution of durations in nanoseconds.
    public static final class Durations {
        private final Distribution of;
        private final long[] counts;

        Durations(Distribution of) {
            this.of = of;
            this.counts = of.counts();
        }

        /// The quantile of the durations that were recorded since `before`; 0 if there were none.
        public double quantileSince(Durations before, double quantile) {
            long[] meanwhile = new long[counts.length];
            Arrays.setAll(meanwhile, bucket -> counts[bucket] - before.counts[bucket]);
            return of.quantile(quantile, meanwhile);
        }
    }
}
