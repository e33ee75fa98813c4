package io.chronik.api.metrics;

/// The collectors that each scrape of a node calls. Thread-safe.
public interface MetricRegistry {
    void register(MetricCollector collector);
}
