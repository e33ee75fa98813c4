/// Writes the dead letters of share groups (KIP-1191, `docs/design/queues.md`). A share partition archives a
/// record only after its [Outbox] has reported the copy as durable.
///
/// Start reading at [PartitionOutbox]. [Destination] decides from the metadata where a group's dead letters go, or
/// why they cannot. All I/O goes through [TopicClient].
@NullMarked
package io.chronik.queues.deadletter;

import org.jspecify.annotations.NullMarked;
