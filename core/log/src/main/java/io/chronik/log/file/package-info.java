/// The files of a partition as bytes: where they are, when they are open, and which of their bytes are in memory.
/// It relies on `disk`, and does not parse batches.
///
/// Start reading at [SegmentFile], a reference-counted file that [OpenFiles] opens and closes on demand.
/// [PartitionDirectory] names the files and makes their directory entries durable.
///
/// The newest bytes of a growing file are in its [Tail] (`docs/design/log.md`). [Tails] starts and ends them,
/// [TailMemory] is their shared memory, [TailWriter] writes them to their files, and [TailActivity] decides
/// what each may use.
///
/// [PartitionsVolume] is a file of the data directory as a whole.
@NullMarked
package io.chronik.log.file;

import org.jspecify.annotations.NullMarked;
