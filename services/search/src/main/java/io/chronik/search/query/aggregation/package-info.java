/// Aggregations over doc values. A bucket aggregation first counts, then lists the documents of the buckets that it
/// returns, and runs its children on each list. Start at [io.chronik.search.query.aggregation.Aggregations].
@NullMarked
package io.chronik.search.query.aggregation;

import org.jspecify.annotations.NullMarked;
