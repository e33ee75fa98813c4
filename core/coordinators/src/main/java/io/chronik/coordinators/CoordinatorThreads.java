package io.chronik.coordinators;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.apache.kafka.server.util.timer.SystemTimerReaper;
import org.apache.kafka.server.util.timer.Timer;

/// The clock and threads of a coordinator. The [CoordinatorShards] of each topic get their own timer and loader
/// thread, and close them.
///
/// @param images applies metadata images; shut down when the coordinator closes
/// @param patienceMs how long closing waits for queued partition events; 0 if they run on the closing thread
public record CoordinatorThreads(
        Time time, Supplier<Timer> timers, Supplier<ExecutorService> loads, ExecutorService images, long patienceMs) {
    static final long PATIENCE_MS = 1_000;
    private static final long IDLE_S = 5;

    /// `kind` begins the threads' names. None runs before there is work for it.
    public static CoordinatorThreads of(String kind) {
        return of(kind, Time.SYSTEM);
    }

    /// The threads, with a clock of the caller.
    public static CoordinatorThreads of(String kind, Time time) {
        return of(kind, time, () -> new SystemTimerReaper(kind + "-timer", new SystemTimer(kind)));
    }

    /// The threads, with a clock and a timer of the caller.
    public static CoordinatorThreads of(String kind, Time time, Supplier<Timer> timers) {
        return new CoordinatorThreads(
                time, timers, () -> single(kind + "-loader"), single(kind + "-metadata"), PATIENCE_MS);
    }

    /// A daemon thread that exists only while there is work: loads and metadata changes are rare, and may block.
    private static ExecutorService single(String name) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> Thread.ofPlatform().daemon().name(name).unstarted(work));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }
}
