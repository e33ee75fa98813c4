/// The files of a partition as bytes: where they are, when they are open, and whether writes go through the page
/// cache. It relies on `disk` and `config`, and does not parse batches.
///
/// Start reading at [SegmentFile], a reference-counted file that [OpenFiles] opens and closes on demand.
/// [PartitionDirectory] names the files and makes their directory entries durable.
///
/// For direct I/O (ADR 0055), read [DirectTail] and then [DirectTails]. [DirectTailPolicy] decides which logs use
/// it, and [UnreadPages] which pages the other logs drop from the page cache.
@NullMarked
package io.chronik.log.file;

import org.jspecify.annotations.NullMarked;
