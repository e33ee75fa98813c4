package io.chronik.bench;

import io.chronik.bench.cases.ApplicationRun;
import io.chronik.bench.cases.Case;
import io.chronik.bench.load.app.WarmUpLimits;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// How long the runs of the cases `app-*` and `volume-*` take. Each command has its own defaults.
final class ApplicationOptions {
    @Option(
            names = "--app-seconds",
            description = "The measured part of app-* and volume-* runs, instead of each case's own.")
    private @Nullable Double seconds;

    @Option(
            names = "--app-warm-up-seconds",
            description = "Longest wait for the JIT compilers of a new broker, for each node."
                    + " Later cases wait a fifth of it (default: ${DEFAULT-VALUE}).")
    private int maxWarmUpSeconds;

    ApplicationOptions(@Nullable Double seconds, int maxWarmUpSeconds) {
        this.seconds = seconds;
        this.maxWarmUpSeconds = maxWarmUpSeconds;
    }

    boolean isValid() {
        return (seconds == null || seconds > 0) && maxWarmUpSeconds > 0;
    }

    int coldWarmUpSeconds(Case.App app) {
        return app.nodes() * maxWarmUpSeconds;
    }

    /// `isFirst`: the broker has not just run this load.
    ApplicationRun run(Case.App app, boolean isFirst) {
        int limit = coldWarmUpSeconds(app);
        WarmUpLimits warmUp = isFirst ? WarmUpLimits.newLoad(limit / 5.0) : WarmUpLimits.repeatedRun(limit);
        return new ApplicationRun(app, seconds == null ? app.seconds() : seconds, warmUp, isFirst);
    }
}
