/// Rewrites a damaged segment with batches from elsewhere (ADR 0120). Start at [SegmentRepair]. The caller finds the
/// batches, and decides whether they belong to this log.
@NullMarked
package io.chronik.log.repair;

import org.jspecify.annotations.NullMarked;
