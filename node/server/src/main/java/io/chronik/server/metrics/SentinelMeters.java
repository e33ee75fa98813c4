package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.server.sentinel.SentinelMeter;
import java.util.concurrent.atomic.LongAdder;

/// What the sentinel has observed. It is a watchdog process that closes a stalled node's client connections.
final class SentinelMeters implements SentinelMeter {
    private volatile boolean watched;
    private final LongAdder times = new LongAdder();
    private final LongAdder connections = new LongAdder();

    @Override
    public void onWatched(boolean now) {
        watched = now;
    }

    @Override
    public void onStoodStill(long silentMs, long ended) {
        times.increment();
        connections.add(ended);
    }

    void collect(MetricFamilies families) {
        families.localGauge(
                        "chronik_sentinel_watching", "1 if the sentinel, a watchdog process, is monitoring this node.")
                .add(watched ? 1 : 0);
        families.counter(
                        "chronik_sentinel_standstills",
                        "Times that this process stalled for longer than the session timeout.")
                .add(times.sum());
        families.counter(
                        "chronik_sentinel_ended_connections",
                        "Client connections that the sentinel closed while this process was stalled.")
                .add(connections.sum());
    }
}
