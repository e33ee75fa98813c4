/// The audit log: authorization decisions and administrative changes, one line per resource. It writes to the
/// node's log on a lane of its own, and relies on each API's `ChangeReader` to tell what a request changed. Start
/// at [AuditLog].
@NullMarked
package io.chronik.security.audit;

import org.jspecify.annotations.NullMarked;
