package io.chronik.bench;

import io.chronik.bench.cases.ApplicationRun;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.VolumeRun;
import io.chronik.bench.load.app.WarmUpLimits;
import picocli.CommandLine.Option;

/// How long the runs of the cases `app-*` take. Each command has its own defaults.
final class ApplicationOptions {
    /// What a warm-up writes to a volume takes memory.
    private static final int MAX_VOLUME_WARM_UP_SECONDS = 15;

    @Option(
            names = "--app-seconds",
            description = "Shortens the measured part of app-* runs to this, and the backlog in proportion. The tables"
                    + " mark such runs. A full run takes 60 s, or 10 s at full speed (default: ${DEFAULT-VALUE}).")
    private double maxSeconds;

    @Option(
            names = "--app-warm-up-seconds",
            description = "Longest wait for the JIT compilers before a broker's first app-* run, for each node."
                    + " Later cases wait a quarter of it (default: ${DEFAULT-VALUE}).")
    private int maxWarmUpSeconds;

    ApplicationOptions(double maxSeconds, int maxWarmUpSeconds) {
        this.maxSeconds = maxSeconds;
        this.maxWarmUpSeconds = maxWarmUpSeconds;
    }

    boolean isValid() {
        return maxSeconds > 0 && maxWarmUpSeconds > 0;
    }

    double maxSeconds() {
        return maxSeconds;
    }

    VolumeRun run(Case.OnVolume load) {
        return new VolumeRun(load, Math.min(maxWarmUpSeconds, MAX_VOLUME_WARM_UP_SECONDS), maxSeconds);
    }

    /// `round` counts the runs of the case on one broker, from 0.
    ApplicationRun run(Case.App app, boolean coldBroker, int round) {
        int limit = app.nodes() * maxWarmUpSeconds;
        WarmUpLimits warmUp;
        if (coldBroker) warmUp = WarmUpLimits.coldBroker(limit);
        else warmUp = round == 0 ? WarmUpLimits.newLoad(limit) : WarmUpLimits.repeatedRun(limit);
        return new ApplicationRun(app, warmUp, maxSeconds);
    }
}
