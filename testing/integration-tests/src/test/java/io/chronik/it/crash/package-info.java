/// Crash and chaos tests under load, and the checkers that verify their histories. Start at [CrashTest].
@NullMarked
package io.chronik.it.crash;

import org.jspecify.annotations.NullMarked;
