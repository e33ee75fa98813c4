package io.chronik.bench.cases;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.List;

/// Measures a cost of a few percent on one broker, in the order without, with, with, without, and so on. Drift then
/// affects both variants equally.
final class AlternatingRuns {
    /// Of a turn: connections, a login, metadata, and until the sender runs smoothly.
    static final double WARM_UP_SECONDS = 0.3;

    private static final int PAIRS = 4;

    private AlternatingRuns() {}

    interface Turn {
        Measured take(boolean with, double seconds);
    }

    /// Takes four times `seconds` in all, and ends without. The figures are those with it, and how they relate to those
    /// without.
    static Measured compare(double seconds, Turn turn) {
        List<Measured> off = new ArrayList<>();
        List<Measured> on = new ArrayList<>();
        for (int i = 0; i < 2 * PAIRS; i++) {
            boolean with = (i + 1) / 2 % 2 == 1;
            (with ? on : off).add(turn.take(with, 2 * seconds / PAIRS));
        }
        Measured measured = Measured.meanOf(on);
        Measured before = Measured.meanOf(off);
        return measured.with(Metric.RATE_RATIO, measured.get(Metric.MIB_PER_SECOND) / before.get(Metric.MIB_PER_SECOND))
                .with(Metric.CPU_RATIO, measured.get(Metric.CPU_PER_GIB) / before.get(Metric.CPU_PER_GIB));
    }
}
