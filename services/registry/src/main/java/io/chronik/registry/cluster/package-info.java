/// The registry across nodes: its internal topic, the leader that decides all changes, and the requests with which
/// other nodes reach that leader (`docs/design/schema-registry.md`).
///
/// [RegistryLeaderClient] is what any node calls. On the leader, [RegistryWriter] decides changes and [LeaderEpoch]
/// reads, appends and confirms the leadership. [PeerHandler] serves other nodes. Start reading at
/// [RegistryLeaderClient].
///
/// Everything here blocks, and runs on virtual threads or on the registry's own threads.
@NullMarked
package io.chronik.registry.cluster;

import org.jspecify.annotations.NullMarked;
