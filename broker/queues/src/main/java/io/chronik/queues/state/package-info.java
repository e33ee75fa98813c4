/// The stored state of share partitions: Kafka's share coordinator on `__share_group_state`, and its client
/// (`docs/design/queues.md`).
///
/// Start reading at [StateStore][io.chronik.queues.state.StateStore], through which a partition's leader reads and
/// writes the state. [ShareStates][io.chronik.queues.state.ShareStates] plugs the parts into a node. `StateClient`
/// takes each call to the right coordinator, and `StateShard` answers it there.
@NullMarked
package io.chronik.queues.state;

import org.jspecify.annotations.NullMarked;
