/// One segment of a log: its size and offsets, its offset, time and transaction indexes, and the code that finds
/// batches in its file. It relies on `file` and `batch`.
///
/// Start reading at [Segment]. [SegmentIndexes] loads or rebuilds a segment's indexes. [SegmentReader] skips from
/// header to header for reads, and [BatchScanner] reads and verifies whole batches for recovery and compaction.
/// [LogFiles] is the handle through which the higher packages reach one log's files.
///
/// [SegmentInfo] is the part of a segment that needs no local file. A segment in an object store implements
/// that interface and does not extend [Segment] (`docs/design/log.md`).
@NullMarked
package io.chronik.log.segment;

import org.jspecify.annotations.NullMarked;
