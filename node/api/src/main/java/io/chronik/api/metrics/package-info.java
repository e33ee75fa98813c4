/// The samples that a feature adds to a scrape. Start reading at [MetricFamilies].
@NullMarked
package io.chronik.api.metrics;

import org.jspecify.annotations.NullMarked;
