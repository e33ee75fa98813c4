/// Opens a log from its files after a clean shutdown or a crash. It relies on `checkpoint`, `segment` and
/// `producer`, and on `cleaner` to complete an interrupted compaction.
///
/// Start reading at [LogRecovery], which lists the steps. [SegmentRecovery] explains how a torn tail, which is
/// truncated, is distinguished from damage, which is kept and reported (`docs/design/log.md`).
@NullMarked
package io.chronik.log.recovery;

import org.jspecify.annotations.NullMarked;
