/// Keeps a node that was replaced from answering as a leader or coordinator (`docs/design/replication.md`).
/// [Lease] asks the voters whether this node's metadata is current, and [LeaseGate] holds responses back
/// until it is known.
@NullMarked
package io.chronik.partitions.lease;

import org.jspecify.annotations.NullMarked;
