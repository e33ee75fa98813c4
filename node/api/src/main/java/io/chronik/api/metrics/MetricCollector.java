package io.chronik.api.metrics;

/// Adds a feature's samples to a scrape. Called on an HTTP thread, possibly by several scrapes at once; may block
/// briefly.
@FunctionalInterface
public interface MetricCollector {
    void collect(MetricFamilies families);
}
