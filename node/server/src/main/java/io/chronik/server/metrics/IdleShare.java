package io.chronik.server.metrics;

/// Computes the recent idle share of some threads from their CPU time. Scrapes supply the samples. However often they
/// come, the result covers between one and two times [#WINDOW_NS].
final class IdleShare {
    static final long WINDOW_NS = 30_000_000_000L;

    /// `cpuNs` is the total CPU time of all the threads since they started.
    record Sample(long atNs, long cpuNs) {}

    private Sample older;
    private Sample newer;

    IdleShare(Sample first) {
        older = first;
        newer = first;
    }

    /// The idle share, from 0 (always busy) to 1.
    synchronized double at(Sample now, int threads) {
        if (now.atNs() - newer.atNs() >= WINDOW_NS) {
            older = newer;
            newer = now;
        }
        double available = (double) (now.atNs() - older.atNs()) * threads;
        if (available <= 0) return 1;
        return Math.clamp(1 - (now.cpuNs() - older.cpuNs()) / available, 0, 1);
    }
}
