/// The sentinel, a watchdog process that closes a node's client connections while the node is stalled
/// (`docs/design/replication.md`). A stopped process cannot do that itself, and the kernel keeps its
/// connections open, so clients would wait instead of failing over. Linux only.
///
/// Start reading at [Sentinel], the watchdog's main class, which must use nothing outside the JDK and this package.
/// [SentinelProcess] is the node's side.
@NullMarked
package io.chronik.server.sentinel;

import org.jspecify.annotations.NullMarked;
