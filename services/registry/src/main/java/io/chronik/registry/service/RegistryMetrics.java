package io.chronik.registry.service;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.LocalCopy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// The registry's metrics. They have no samples until the node has used the registry. Thread-safe.
public final class RegistryMetrics {
    private record Series(String route, int status) {}

    private final Map<Series, LongAdder> responses = new ConcurrentHashMap<>();
    private final LocalCopy copy;

    RegistryMetrics(LocalCopy copy) {
        this.copy = copy;
    }

    void onResponse(String route, int status) {
        responses
                .computeIfAbsent(new Series(route, status), _ -> new LongAdder())
                .increment();
    }

    /// @param metrics null while the node has not used the registry
    public static void collect(MetricFamilies families, @Nullable RegistryMetrics metrics) {
        Family requests = families.counter(
                "chronik_registry_requests",
                "Requests that clients sent to the schema registry on this node, by route and HTTP status.",
                "route",
                "status");
        Family subjects =
                families.gauge("chronik_registry_subjects", "Subjects in this node's copy of the schema registry.");
        Family schemas = families.gauge(
                "chronik_registry_schemas", "Distinct schemas in this node's copy of the schema registry.");
        Family versions = families.gauge(
                "chronik_registry_versions", "Versions of all subjects in this node's copy of the schema registry.");
        if (metrics == null) {
            return;
        }
        metrics.responses.forEach(
                (series, count) -> requests.add(count.sum(), series.route, Integer.toString(series.status)));
        RegistryState state = metrics.copy.current().state();
        subjects.add(state.subjectCount());
        schemas.add(state.schemaCount());
        versions.add(state.versionCount());
    }
}
