package io.chronik.commands.client;

import io.chronik.commands.output.Output;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--wait` and `--max-wait` options of long-running operations. Waits, and prints progress to standard error.
public final class WaitOptions {
    private static final long POLL_MS = 500;

    /// How often to repeat a progress line that has not changed.
    private static final long REPEAT_MS = 10_000;

    @Option(
            names = "--wait",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Wait for completion and show progress (default). With --no-wait, start the operation and"
                    + " return.")
    private boolean wait;

    @Option(
            names = "--max-wait",
            paramLabel = "SECONDS",
            defaultValue = "0",
            converter = Converters.ToSeconds.class,
            description = "Stop waiting after this many seconds. The operation continues in the cluster (default: 0,"
                    + " no limit).")
    private int maxSeconds;

    public boolean isWanted() {
        return wait;
    }

    /// Polls `step` until it returns null. Any other result is printed as progress.
    public void until(String what, Output output, Supplier<@Nullable String> step) {
        long startNs = System.nanoTime();
        long shownNs = startNs;
        String shown = "";
        while (true) {
            String progress = step.get();
            if (progress == null) {
                return;
            }
            long nowNs = System.nanoTime();
            if (!progress.equals(shown) || nowNs - shownNs > TimeUnit.MILLISECONDS.toNanos(REPEAT_MS)) {
                output.err().println(progress);
                output.err().flush();
                shown = progress;
                shownNs = nowNs;
            }
            if (maxSeconds > 0 && nowNs - startNs > TimeUnit.SECONDS.toNanos(maxSeconds)) {
                throw new Failure("timeout: " + what + " did not finish within " + maxSeconds + " s: " + progress);
            }
            AdminResults.pause(POLL_MS);
        }
    }
}
