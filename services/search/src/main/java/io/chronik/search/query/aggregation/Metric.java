package io.chronik.search.query.aggregation;

import java.util.List;

/// An aggregation whose result is numbers, so buckets can be ordered by it.
interface Metric extends Aggregation {
    /// The keys of the numbers in the result.
    List<String> valueNames();
}
