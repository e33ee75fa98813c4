/// The requests about the trash of deleted topics, and their client (ADR 0081). Start reading at [TrashClient].
@NullMarked
package io.chronik.admin.trash;

import org.jspecify.annotations.NullMarked;
