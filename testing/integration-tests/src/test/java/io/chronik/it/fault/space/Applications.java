package io.chronik.it.fault.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Pace;
import io.chronik.it.node.NodeProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Runs the rounds of each [Workload] on a thread of its own.
final class Applications implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Site site;
    private final Map<Workload, AtomicInteger> rounds = new LinkedHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<AssertionError> failures = new CopyOnWriteArrayList<>();
    private volatile boolean isStopping;

    Applications(Site site, List<Workload> workloads) {
        this.site = site;
        workloads.forEach(workload -> rounds.put(workload, new AtomicInteger()));
    }

    void start() {
        isStopping = false;
        rounds.forEach(
                (workload, count) -> threads.add(Thread.ofPlatform().daemon().start(() -> run(workload, count))));
    }

    private void run(Workload workload, AtomicInteger count) {
        try {
            do {
                workload.round();
                count.incrementAndGet();
                Pace.park(PAUSE_NS);
            } while (!isStopping);
        } catch (IOException | RuntimeException | AssertionError failure) {
            failures.add(new AssertionError(workload.name() + " has failed", failure));
        }
    }

    void assertNoneHasFailed() {
        for (NodeProcess node : site.nodes())
            assertThat(node.isAlive()).as(node::tail).isTrue();
        if (failures.isEmpty()) return;
        AssertionError failure = new AssertionError(failures.size() + " workloads have failed");
        failures.forEach(failure::addSuppressed);
        throw failure;
    }

    /// Each workload completes its round, which is at least the first since the start.
    void finish() throws InterruptedException {
        isStopping = true;
        for (Thread thread : threads) thread.join();
        threads.clear();
        assertNoneHasFailed();
    }

    @Override
    public String toString() {
        return rounds.entrySet().stream()
                .map(each -> each.getKey().name() + " " + each.getValue())
                .collect(Collectors.joining(", ", "rounds: ", ""));
    }

    @Override
    public void close() {
        isStopping = true;
        threads.forEach(Thread::interrupt);
        rounds.keySet().forEach(Workload::close);
    }
}
