/// The handlers of the internal listener, which only other nodes reach: Raft messages, registration, heartbeats and
/// ISR changes. Replica fetches are in `partitions.replica`.
///
/// Start reading at [InternalApis].
@NullMarked
package io.chronik.server.api.internal;

import org.jspecify.annotations.NullMarked;
