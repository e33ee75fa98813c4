/// The checks that run before a node opens anything, the reason that it reports while it is not ready, and the
/// binding of its client ports.
///
/// Start reading at [StartChecks][io.chronik.quorum.startup.StartChecks].
@NullMarked
package io.chronik.quorum.startup;

import org.jspecify.annotations.NullMarked;
