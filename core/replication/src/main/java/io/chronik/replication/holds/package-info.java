/// The one decision about what may be deleted (`docs/design/retention.md`). Start at
/// [io.chronik.replication.holds.HoldPolicy]. It uses no I/O, clock or thread.
@NullMarked
package io.chronik.replication.holds;

import org.jspecify.annotations.NullMarked;
