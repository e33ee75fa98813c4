/// Rewrites a damaged segment with batches from elsewhere (`docs/design/log.md`). Start at [SegmentRepair].
/// The caller finds the batches, and decides whether they belong to this log.
@NullMarked
package io.chronik.log.repair;

import org.jspecify.annotations.NullMarked;
