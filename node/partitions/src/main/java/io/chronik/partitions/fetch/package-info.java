/// Consumers' Fetch requests: fetch sessions (KIP-227), reading slices up to the high watermark, waiting for new
/// records, and fetching from followers (KIP-392). A session subscribes to its replicas, and a fetch looks only at
/// those that have changed (`docs/design/requests.md`). It reads their published views on the connection's
/// event loop, or on a disk reader if the records are not in memory.
///
/// Start reading at [FetchHandler], then [WaitingFetch] and [FetchSession]. Followers' fetches are handled in
/// `io.chronik.partitions.replica`.
@NullMarked
package io.chronik.partitions.fetch;

import org.jspecify.annotations.NullMarked;
