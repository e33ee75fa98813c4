/// The process's log output: one line per event, as text or JSON, with untrusted text escaped. Log levels can be
/// changed at run time. Relies on Logback.
///
/// Start reading at [LogSetUp].
@NullMarked
package io.chronik.host.logging;

import org.jspecify.annotations.NullMarked;
