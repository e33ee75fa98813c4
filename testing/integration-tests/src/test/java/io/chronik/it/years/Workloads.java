package io.chronik.it.years;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionTimeoutException;

/// Runs all [Workload]s. One that fails is left out from then on, so that a long run finds more than one fault.
final class Workloads implements AutoCloseable {
    /// Less than the ten minutes for which a node remembers the other clocks, and an idle connection stays open.
    private static final Duration TICK = Duration.ofMinutes(9);
    /// In which the nodes notice a tick, and do what has become due. It grows, because the next tick makes slower work
    /// time out.
    private static final Duration TICK_PAUSE = Duration.ofMillis(300);

    interface Phase {
        void run(Workload workload) throws IOException;
    }

    private final List<Workload> all;
    private final List<Workload> running;
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    Workloads(List<Workload> all) {
        this.all = all;
        this.running = new CopyOnWriteArrayList<>(all);
    }

    void run(Phase phase) {
        attempt(running, phase).forEach(this::onFailed);
    }

    /// Lets time pass until `phase` has succeeded for each.
    void tickUntil(SharedClock clock, Phase phase) {
        Map<Workload, Throwable> waiting = new HashMap<>(attempt(running, phase));
        if (waiting.isEmpty()) return;
        clock.advance(TICK);
        try {
            Site.await("the expiry")
                    .pollDelay(TICK_PAUSE)
                    .pollInterval((ticks, _) -> TICK_PAUSE.multipliedBy(Math.min(1 + ticks / 8, 10)))
                    .until(() -> {
                        Map<Workload, Throwable> left = attempt(List.copyOf(waiting.keySet()), phase);
                        waiting.clear();
                        waiting.putAll(left);
                        if (!left.isEmpty()) clock.advance(TICK);
                        return left.isEmpty();
                    });
        } catch (ConditionTimeoutException late) {
            waiting.forEach(this::onFailed);
        }
    }

    /// Returns those that have failed.
    private static Map<Workload, Throwable> attempt(List<Workload> some, Phase phase) {
        Map<Workload, CompletableFuture<Optional<Throwable>>> results = new LinkedHashMap<>();
        for (Workload workload : some)
            results.put(
                    workload,
                    CompletableFuture.supplyAsync(() -> failureOf(workload, phase), Thread.ofPlatform()::start));
        Map<Workload, Throwable> failed = new LinkedHashMap<>();
        results.forEach((workload, result) -> result.join().ifPresent(failure -> failed.put(workload, failure)));
        return failed;
    }

    private static Optional<Throwable> failureOf(Workload workload, Phase phase) {
        try {
            phase.run(workload);
            return Optional.empty();
        } catch (IOException | RuntimeException | AssertionError failure) {
            return Optional.of(failure);
        }
    }

    private void onFailed(Workload workload, Throwable cause) {
        running.remove(workload);
        String name = workload.getClass().getSimpleName();
        System.out.println(name + " has failed: " + cause);
        failures.add(new AssertionError(name + " has failed at " + Instant.now(), cause));
    }

    void assertNoneHasFailed() {
        if (failures.isEmpty()) return;
        AssertionError failure = new AssertionError(failures.size() + " workloads have failed");
        failures.forEach(failure::addSuppressed);
        throw failure;
    }

    @Override
    public void close() {
        all.forEach(Workload::close);
    }
}
