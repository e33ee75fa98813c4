package io.chronik.it.history;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/// The clients of a row that a node has throttled. Thread-safe.
final class Throttling {
    private final Set<String> clientIds = ConcurrentHashMap.newKeySet();

    void note(String clientId, Map<MetricName, ? extends Metric> metrics) {
        metrics.forEach((name, metric) -> {
            if (name.name().endsWith("throttle-time-max") && metric.metricValue() instanceof Double ms && ms > 0)
                clientIds.add(clientId);
        });
    }

    Set<String> clientIds() {
        return clientIds;
    }
}
