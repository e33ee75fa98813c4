/// The node's metrics, and their export in Prometheus text format.
///
/// A `*Meters` class counts events on hot paths, without locks. A `*Metrics` class reads current state during a
/// scrape. A feature adds its own metrics with a [MetricCollector]. Start reading at [NodeMetrics], then
/// [MetricFamilies].
@NullMarked
package io.chronik.server.metrics;

import org.jspecify.annotations.NullMarked;
