/// The format of dead letters, and the client's side of returning them to their share group
/// (`docs/design/queues.md`).
///
/// Start reading at [Redrive]. It reads the dead-letter topic as the user, and sends the nodes only positions.
@NullMarked
package io.chronik.admin.redrive;

import org.jspecify.annotations.NullMarked;
