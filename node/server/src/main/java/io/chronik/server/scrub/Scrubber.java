package io.chronik.server.scrub;

import io.chronik.base.ByteRateLimiter;
import io.chronik.log.disk.CheckpointFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [ScrubPass] when one is due or requested, at a limited rate. Its thread exists only meanwhile, and is
/// never interrupted, which would close the files that it shares. Thread-safe.
final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long SAVE_MS = 60_000;
    private static final long STOP_MS = 1_000;
    private static final long RETRY_MS = 500;
    /// What a step costs at least, because it opens files.
    private static final long MIN_STEP_BYTES = 64 << 10;

    record Settings(LongSupplier intervalMs, LongSupplier bytesPerSecond, IntSupplier metadataVersion) {}

    private final CheckpointFile file;
    private final Settings settings;
    private final LongSupplier wallMs;
    private final LongSupplier uptimeMs;
    private final Function<ScrubState, ScrubPass> passes;
    private final DisputedRanges disputes;
    private final AtomicLong readBytes = new AtomicLong();

    private ScrubState state = ScrubState.NONE;
    private @Nullable ScrubPass pass;
    private @Nullable ScrubPass completed;
    private @Nullable Thread thread;
    private boolean requested;
    private boolean closed;

    Scrubber(
            CheckpointFile file,
            Settings settings,
            LongSupplier wallMs,
            LongSupplier uptimeMs,
            DisputedRanges disputes,
            Function<ScrubState, ScrubPass> passes) {
        this.file = file;
        this.settings = settings;
        this.wallMs = wallMs;
        this.uptimeMs = uptimeMs;
        this.disputes = disputes;
        this.passes = passes;
        try {
            List<String> lines = file.read().orElse(List.of());
            state = ScrubState.of(lines);
            if (!state.equals(ScrubState.NONE))
                disputes.load(lines.stream().skip(ScrubState.LINE_COUNT).toList());
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("could not read the scrubber's progress; it starts over");
        }
    }

    synchronized void startIfDue() {
        if (pass != null
                || !state.isDue(
                        settings.intervalMs().getAsLong(),
                        settings.metadataVersion().getAsInt(),
                        uptimeMs.getAsLong(),
                        wallMs.getAsLong())) return;
        requested = false;
        begin(state.running() ? state : state.started(settings.metadataVersion().getAsInt(), wallMs.getAsLong()));
    }

    synchronized void startOver() {
        requested = true;
        begin(state.started(settings.metadataVersion().getAsInt(), wallMs.getAsLong()));
    }

    private void begin(ScrubState from) {
        if (closed) return;
        state = from;
        disputes.beginPass();
        pass = passes.apply(from);
        if (thread == null)
            thread = Thread.ofPlatform().name("chronik-scrubber").daemon().start(this::run);
    }

    private void run() {
        ByteRateLimiter limiter = new ByteRateLimiter(0, uptimeMs.getAsLong());
        long savedMs = uptimeMs.getAsLong();
        try {
            for (ScrubPass current = next(limiter); current != null; current = next(limiter)) {
                long bytes = current.step();
                readBytes.addAndGet(bytes);
                limiter.take(Math.max(MIN_STEP_BYTES, bytes), uptimeMs.getAsLong());
                if (uptimeMs.getAsLong() - savedMs >= SAVE_MS) {
                    savedMs = uptimeMs.getAsLong();
                    save();
                }
            }
        } catch (InterruptedException | RuntimeException failure) {
            LOG.atError().setCause(failure).log("the scrub failed; it is resumed");
            end();
        }
        save();
    }

    /// Waits for the throttle. Returns null when this thread must end.
    private synchronized @Nullable ScrubPass next(ByteRateLimiter limiter) throws InterruptedException {
        long retryAtMs = uptimeMs.getAsLong() + (pass != null && pass.isRetrying() ? RETRY_MS : 0);
        while (pass != null && !pass.isDone()) {
            state = pass.position(state);
            if (closed || (!requested && settings.intervalMs().getAsLong() < 0)) break;
            limiter.setRate(settings.bytesPerSecond().getAsLong(), uptimeMs.getAsLong());
            long pauseMs = Math.max(limiter.usedUpForMs(uptimeMs.getAsLong()), retryAtMs - uptimeMs.getAsLong());
            if (pauseMs == 0) return pass;
            wait(pauseMs);
        }
        if (pass != null && pass.isDone()) {
            state = state.completed(wallMs.getAsLong());
            completed = pass;
            LOG.atInfo().addKeyValue("bytes", pass.doneBytes()).log("scrub completed");
        }
        end();
        return null;
    }

    private synchronized void end() {
        pass = null;
        thread = null;
    }

    private void save() {
        synchronized (file) {
            try {
                List<String> lines = Stream.concat(state().lines().stream(), disputes.lines().stream())
                        .toList();
                file.write(lines, CheckpointFile.Sync.BEFORE_RENAME);
            } catch (IOException e) {
                LOG.atWarn().setCause(e).log("could not store the scrubber's progress");
            }
        }
    }

    synchronized ScrubState state() {
        return state;
    }

    synchronized Optional<ScrubPass> running() {
        return Optional.ofNullable(pass);
    }

    List<DisputedRanges.Range> disputes() {
        return disputes.all();
    }

    /// The passes whose findings are current: the last complete one, and the one that is running.
    synchronized List<ScrubPass> recent() {
        return Stream.concat(Stream.ofNullable(completed), Stream.ofNullable(pass))
                .toList();
    }

    /// Whether the rate is too low to read `totalBytes` in one interval.
    boolean isTooSlowFor(long totalBytes) {
        long intervalMs = settings.intervalMs().getAsLong();
        return intervalMs > 0 && totalBytes / settings.bytesPerSecond().getAsLong() > intervalMs / 1_000;
    }

    long readBytes() {
        return readBytes.get();
    }

    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            closed = true;
            running = thread;
            notifyAll();
        }
        try {
            if (running != null) running.join(STOP_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
