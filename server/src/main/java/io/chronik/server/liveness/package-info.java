/// Tells a slow machine from a silent peer. Timeouts that detect failures run on a
/// [io.chronik.server.liveness.LoadAwareClock], which skips this process's own pauses and runs slower while the machine
/// is overloaded (ADR 0064). Start reading at [io.chronik.server.liveness.LoadMonitor].
@NullMarked
package io.chronik.server.liveness;

import org.jspecify.annotations.NullMarked;
