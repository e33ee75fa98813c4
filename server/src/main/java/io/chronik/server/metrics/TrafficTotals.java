package io.chronik.server.metrics;

import java.util.Arrays;

/// What a node had done since its start at a monotonic time.
public record TrafficTotals(long timeNs, long recordsIn, long bytesIn, long bytesOut, Durations fsyncs) {
    /// In nanoseconds.
    public static final class Durations {
        private final Distribution of;
        private final long[] counts;

        Durations(Distribution of) {
            this.of = of;
            this.counts = of.counts();
        }

        /// 0 when there were none meanwhile.
        public double quantileSince(Durations before, double quantile) {
            long[] meanwhile = new long[counts.length];
            Arrays.setAll(meanwhile, bucket -> counts[bucket] - before.counts[bucket]);
            return of.quantile(quantile, meanwhile);
        }
    }
}
