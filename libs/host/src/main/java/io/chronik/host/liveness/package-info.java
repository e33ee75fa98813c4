/// Distinguishes a slow machine from a failed peer. Failure-detection timeouts run on a [LoadAwareClock], which
/// skips this process's own pauses and runs slower while the machine is overloaded
/// (`docs/design/replication.md`).
///
/// Start reading at [LoadMonitor].
@NullMarked
package io.chronik.host.liveness;

import org.jspecify.annotations.NullMarked;
