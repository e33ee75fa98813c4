/// The log's access to the file system. It knows nothing about records or segments.
///
/// Start reading at [Disk], the port that tests replace with a simulated disk. [FileDisk] implements it, and uses
/// `linux` for what Java has no API for: `syncfs`, batched direct I/O, writes of single sectors, native memory
/// and page cache advice. A log works without each of these.
///
/// [CheckpointFile] replaces a small file atomically. A [LogFailure] fails one operation, whereas an [FsyncFailure]
/// stops the process.
@NullMarked
package io.chronik.log.disk;

import org.jspecify.annotations.NullMarked;
