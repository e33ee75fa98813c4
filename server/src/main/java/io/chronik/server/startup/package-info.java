/// The checks that run before a node opens anything, and the reason that it reports while it is not ready.
///
/// Start reading at [StartChecks][io.chronik.server.startup.StartChecks].
@NullMarked
package io.chronik.server.startup;

import org.jspecify.annotations.NullMarked;
