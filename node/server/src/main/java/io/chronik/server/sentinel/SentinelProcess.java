package io.chronik.server.sentinel;

import io.chronik.host.lane.Interruptible;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's side of its [Sentinel]. It starts the process, responds to its pings, logs its reports, and restarts
/// it when it exits. A dedicated thread does all this and waits for nothing else, so the node continues whatever
/// happens to the sentinel.
///
/// A response proves only that this process's threads run. A node that runs but is partitioned or slow closes its
/// client connections itself (`docs/design/replication.md`).
public final class SentinelProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SentinelProcess.class);
    private static final long END_MS = 1_000;
    private static final long STUCK_CHECK_MS = 50;

    /// The time that the event loops may need after a stall to notice all closed connections.
    private static final long AFTER_STALL_MS = 2_000;

    private final long limitMs;
    private final IntSupplier factor;
    private final List<Integer> ports;
    private final SentinelMeter meter;
    private final RestartBackoff restarts = new RestartBackoff();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch listening = new CountDownLatch(1);
    /// Counted down when a sentinel is monitoring, or when it is clear that none will.
    private final CountDownLatch settled = new CountDownLatch(1);
    private volatile BooleanSupplier stuck = () -> false;
    private volatile boolean watching;
    private volatile long answeredNs;
    /// When the last answer was given that came later than the limit.
    private volatile long resumedNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(AFTER_STALL_MS);

    private boolean isClosed;
    private @Nullable Thread thread;
    private @Nullable Process process;

    /// The process may stall for `limitMs` times the last `factor` (1 to 9) that it reported. `ports` are those of its
    /// clients.
    public SentinelProcess(long limitMs, IntSupplier factor, Collection<Integer> ports, SentinelMeter meter) {
        this.limitMs = limitMs;
        this.factor = factor;
        this.ports = List.copyOf(ports);
        this.meter = meter;
    }

    /// Starts the sentinel's JVM and returns immediately. Monitoring begins with [#onListening]. Idempotent.
    public synchronized void start() {
        if (isClosed || thread != null || ports.isEmpty() || !SentinelLaunch.isPossible()) return;
        thread = Thread.ofPlatform().name("chronik-sentinel").daemon().start(this::run);
    }

    /// The sentinel gets no response while `condition` holds, as if the whole process had stalled.
    public void countAsStalled(BooleanSupplier condition) {
        stuck = condition;
    }

    /// The client ports are bound, so monitoring can begin. Idempotent.
    public void onListening() {
        listening.countDown();
    }

    /// Waits at most `boundMs` until a sentinel is monitoring or none will. Returns immediately if none was
    /// started.
    public void awaitWatched(long boundMs) throws InterruptedException {
        synchronized (this) {
            if (thread == null) return;
        }
        if (!settled.await(boundMs, TimeUnit.MILLISECONDS))
            LOG.atWarn()
                    .addKeyValue("waitedMs", boundMs)
                    .log("the sentinel (watchdog process) is slow to start; continuing without waiting");
    }

    /// Whether this process has just stalled for so long that the sentinel may have closed its connections. It does not
    /// wait for the sentinel's report, because the event loops see the closed sockets first. Any thread.
    public boolean mayHaveClosedConnections() {
        long nowNs = System.nanoTime();
        return (watching && isOverdue(nowNs)) || nowNs - resumedNs < TimeUnit.MILLISECONDS.toNanos(AFTER_STALL_MS);
    }

    private boolean isOverdue(long nowNs) {
        return nowNs - answeredNs > TimeUnit.MILLISECONDS.toNanos(limitMs);
    }

    private void onAnswering() {
        long nowNs = System.nanoTime();
        if (watching && isOverdue(nowNs)) resumedNs = nowNs;
        answeredNs = nowNs;
    }

    private void run() {
        try {
            keepOne();
        } finally {
            settled.countDown();
        }
    }

    private void keepOne() {
        try {
            while (true) {
                long startedNs = System.nanoTime();
                End end = attend();
                watching = false;
                meter.onWatched(false);
                if (end.forbidden || isClosed()) return;
                OptionalLong pauseMs = restarts.pauseMs((System.nanoTime() - startedNs) / 1_000_000);
                if (pauseMs.isEmpty()) {
                    LOG.atWarn()
                            .addKeyValue("said", end.said)
                            .log("the sentinel (watchdog process) exited too often; continuing without one");
                    return;
                }
                // A signal to the whole process group stops the sentinel before the node has begun to shut
                // down.
                if (closed.await(pauseMs.getAsLong(), TimeUnit.MILLISECONDS)) return;
                LOG.atWarn().addKeyValue("said", end.said).log("the sentinel (watchdog process) exited; restarting it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError e) {
            LOG.atWarn().setCause(e).log("failed to start the sentinel (watchdog process); continuing without one");
        }
    }

    /// `said` is the last output line that is not part of the protocol, usually an error of the JVM.
    private record End(boolean forbidden, String said) {}

    /// Runs one sentinel process until it exits.
    private End attend() throws InterruptedException {
        Process started = null;
        String said = "";
        try {
            started = SentinelLaunch.start(ProcessHandle.current().pid(), limitMs, ports);
            if (!take(started)) return new End(false, said);
            PtracePermission.give(started.pid());
            OutputStream answers = started.getOutputStream();
            BufferedReader lines = started.inputReader(StandardCharsets.UTF_8);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals(Sentinel.QUESTION)) {
                    listening.await();
                    while (stuck.getAsBoolean()) {
                        if (closed.await(STUCK_CHECK_MS, TimeUnit.MILLISECONDS)) break;
                    }
                    onAnswering();
                    // At most one response is outstanding, so this write never blocks.
                    answers.write('0' + factor.getAsInt());
                    answers.flush();
                } else if (line.equals(Sentinel.WATCHING)) {
                    onWatching(started.pid());
                } else if (line.startsWith(Sentinel.SILENT)) {
                    onStoodStill(line.substring(Sentinel.SILENT.length()).split(" ", -1));
                } else if (line.startsWith(Sentinel.FORBIDDEN)) {
                    onForbidden(line.substring(Sentinel.FORBIDDEN.length()));
                    return new End(true, line);
                } else {
                    said = line;
                }
            }
            return new End(false, said);
        } catch (IOException e) {
            return new End(false, said.isEmpty() ? String.valueOf(e.getMessage()) : said);
        } finally {
            if (started != null) started.destroyForcibly();
        }
    }

    private void onWatching(long pid) {
        watching = true;
        meter.onWatched(true);
        settled.countDown();
        LOG.atInfo()
                .addKeyValue("pid", pid)
                .addKeyValue("limitMs", limitMs)
                .log("the sentinel (watchdog process) is monitoring this node");
    }

    private void onStoodStill(String[] told) {
        long silentMs = Long.parseLong(told[0]);
        long connections = Long.parseLong(told[1]);
        meter.onStoodStill(silentMs, connections);
        LOG.atWarn()
                .addKeyValue("silentMs", silentMs)
                .addKeyValue("connections", connections)
                .log("this process stalled, and the sentinel (watchdog process) closed its client connections");
    }

    private static void onForbidden(String reason) {
        LOG.atWarn()
                .addKeyValue("cause", reason)
                .log("the sentinel (watchdog process) lacks the permission to close this node's connections;"
                        + " if the node stalls, clients wait until they time out");
    }

    private synchronized boolean take(Process started) {
        process = started;
        return !isClosed;
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /// Stops the sentinel, and waits briefly for the thread to notice.
    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            isClosed = true;
            closed.countDown();
            listening.countDown();
            if (process != null) process.destroyForcibly();
            running = thread;
        }
        if (running != null) Interruptible.await(() -> running.join(END_MS));
    }
}
