package io.chronik.bench.query;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Times single calls, and summarizes them.
final class Timing {
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private Timing() {}

    static double seconds(Callable<?> call) throws Exception {
        long beginNs = System.nanoTime();
        call.call();
        return (System.nanoTime() - beginNs) / 1e9;
    }

    /// By nearest rank.
    static double percentile(List<Double> values, double percent) {
        return values.stream().sorted().toList().get((int) Math.ceil(percent / 100 * values.size()) - 1);
    }

    static double median(List<Double> values) {
        return percentile(values, 50);
    }

    /// Asks four times a second, so that asking takes little from what is measured.
    static void await(BooleanSupplier condition) {
        await(Duration.ofMillis(250), condition);
    }

    static void await(Duration pause, BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) throw new IllegalStateException("not done after " + PATIENCE);
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    /// The medians of fixed-rate loads beside some work, relative to those of loads without it.
    static Measured producerRatios(List<Measured> busy, List<Measured> quiet) {
        return Measured.of(
                        Figures.PRODUCER_RATE,
                        median(busy, Metric.RECORDS_PER_SECOND) / median(quiet, Metric.RECORDS_PER_SECOND))
                .with(Figures.PRODUCER_P99, median(busy, Metric.P99_MS) / median(quiet, Metric.P99_MS))
                .with("producerQuietP99Ms", median(quiet, Metric.P99_MS));
    }

    private static double median(List<Measured> runs, String metric) {
        return median(runs.stream().map(run -> run.get(metric)).toList());
    }
}
