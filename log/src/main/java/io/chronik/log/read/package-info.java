/// Reading a log from any thread, through an immutable snapshot that the log publishes after each change. It relies
/// on `segment`, `producer` and `epoch`.
///
/// Start reading at [LogView] and its implementation, [LogState]. [SliceFinder] turns an offset into a [LogSlice],
/// which is in the log's tail in memory ([TailSlice]) or is a range of a file that can be sent with sendfile.
/// [TimeLookup] finds offsets by timestamp.
///
/// A read returns a sealed [ReadResult]. A read of data that is not on the local disk belongs there as a further
/// case that completes later, returned by `LogState.tryRead` for offsets below the first local segment (ADR 0070).
@NullMarked
package io.chronik.log.read;

import org.jspecify.annotations.NullMarked;
