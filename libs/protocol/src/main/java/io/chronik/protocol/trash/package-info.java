/// The requests about the trash of deleted topics, and their client (`docs/design/retention.md`). Start
/// reading at [TrashClient].
@NullMarked
package io.chronik.protocol.trash;

import org.jspecify.annotations.NullMarked;
