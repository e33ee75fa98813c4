/// The one owner of a data directory's disk space (`docs/design/disk-space.md`).
///
/// Start reading at [DiskSpace]. Whatever writes asks it for room as one kind of [Writer], and whatever can give space
/// back registers as a [SpaceUser] of one [SpaceUse]. [SpaceLimits] has all thresholds, and [YieldOrder] decides what
/// goes next. Both are pure.
@NullMarked
package io.chronik.log.space;

import org.jspecify.annotations.NullMarked;
