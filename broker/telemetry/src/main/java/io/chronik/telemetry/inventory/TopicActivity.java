package io.chronik.telemetry.inventory;

import io.chronik.admin.client.ClientInfo.Latency;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.admin.client.ClientInfo.TopicUse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The requests of one client about one topic, in one role. Thread-safe.
final class TopicActivity {
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);
    private static final double NS_PER_MS = 1e6;

    private final String topic;
    private final Role role;
    private long sizeBytes;
    private long errors;

    private long windowStartNs;
    private long count;
    private long sumNs;
    private long maxNs;
    private Optional<Latency> previousWindow = Optional.empty();

    TopicActivity(String topic, Role role) {
        this.topic = topic;
        this.role = role;
    }

    String topic() {
        return topic;
    }

    synchronized void add(long addedBytes, int addedErrors) {
        sizeBytes += addedBytes;
        errors += addedErrors;
    }

    synchronized void onProduced(int addedErrors, long latencyNs, long nowNs) {
        if (count == 0 || nowNs - windowStartNs > WINDOW_NS) {
            previousWindow = nowNs - windowStartNs > 2 * WINDOW_NS ? Optional.empty() : window();
            windowStartNs = nowNs;
            count = 0;
            sumNs = 0;
            maxNs = 0;
        }
        errors += addedErrors;
        count++;
        sumNs += latencyNs;
        maxNs = Math.max(maxNs, latencyNs);
    }

    synchronized TopicUse use() {
        return new TopicUse(topic, role, sizeBytes, errors, Latency.merge(previousWindow, window()));
    }

    private Optional<Latency> window() {
        return count == 0
                ? Optional.empty()
                : Optional.of(new Latency(sumNs / NS_PER_MS / count, maxNs / NS_PER_MS, count));
    }
}
