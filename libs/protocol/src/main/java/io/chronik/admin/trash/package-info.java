/// The requests about the trash of deleted topics, and their client (`docs/design/retention.md`). Start
/// reading at [TrashClient].
@NullMarked
package io.chronik.admin.trash;

import org.jspecify.annotations.NullMarked;
