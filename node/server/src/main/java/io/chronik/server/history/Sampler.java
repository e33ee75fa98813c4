package io.chronik.server.history;

import io.chronik.protocol.stats.StatsSample;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes periodic measurements on a thread of its own. All nodes sample at the same wall-clock times, so that their
/// measurements can be added up.
public final class Sampler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sampler.class);

    private final List<Probe> probes = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /// One kind of measurement. Its methods run on the sampler's thread, and may block briefly.
    public interface Probe {
        void sample();

        /// Called after the last sample.
        default void close() {}
    }

    /// Any thread, before or after [#start()].
    public void add(Probe probe) {
        probes.add(probe);
    }

    public void start() {
        Thread.ofPlatform().name("chronik-watch").daemon().start(this::run);
    }

    private void run() {
        try {
            while (!closed.await(
                    StatsSample.STEP_MS - System.currentTimeMillis() % StatsSample.STEP_MS, TimeUnit.MILLISECONDS))
                probes.forEach(this::sample);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            probes.forEach(Probe::close);
        }
    }

    private void sample(Probe probe) {
        try {
            probe.sample();
        } catch (RuntimeException failure) {
            if (closed.getCount() > 0)
                LOG.atWarn().setCause(failure).log("a measurement failed; the node's history will have a gap");
        }
    }

    /// Does not wait for a measurement that is in progress.
    @Override
    public void close() {
        closed.countDown();
    }
}
