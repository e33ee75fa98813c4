/// Reading a log from any thread, through an immutable snapshot that the log publishes after each change. It relies
/// on `segment`, `producer` and `epoch`.
///
/// Start reading at [LogView] and its implementation, [LogState]. [SliceFinder] turns an offset into a [LogSlice],
/// which is in the log's tail in memory ([TailSlice]) or is a range of a file that can be sent with sendfile.
/// [TimeLookup] finds offsets by timestamp.
///
/// A read returns a sealed [ReadResult]. Only a view that includes the object store returns its pending case, or throws
/// [NotLoaded] (`docs/design/tiered-storage.md`).
@NullMarked
package io.chronik.log.read;

import org.jspecify.annotations.NullMarked;
