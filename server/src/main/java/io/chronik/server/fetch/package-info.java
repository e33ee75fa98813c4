/// Consumers' Fetch requests: fetch sessions (KIP-227), reading file slices up to the high watermark, waiting for
/// new records, and fetching from followers (KIP-392). It reads the partitions' published views on the connection's
/// event loop.
///
/// Start reading at [FetchHandler], then [WaitingFetch] and [PartitionReader]. Followers' fetches are handled in
/// `io.chronik.server.replica`.
@NullMarked
package io.chronik.server.fetch;

import org.jspecify.annotations.NullMarked;
