/// What `cleanup.policy` removes from a log: old segments (`delete`) and superseded records (`compact`). It relies
/// on `segment`, `read` and `checkpoint`. The log decides when to call it and applies the result.
///
/// [RetentionPolicy] is all of retention. For compaction, start reading at [Compaction], and continue in the order
/// of the steps: [CompactionPolicy] selects the segments, [SegmentCompaction] copies them through the
/// [CompactionFilter] and the [CompactionCheck] in the background, and [CompactionSwap] replaces the originals
/// atomically.
@NullMarked
package io.chronik.log.cleaner;

import org.jspecify.annotations.NullMarked;
