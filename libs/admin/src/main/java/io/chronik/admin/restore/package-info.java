/// The requests about restores from a backup, as a protocol extension. [RestoreRequest] lists them.
@NullMarked
package io.chronik.admin.restore;

import org.jspecify.annotations.NullMarked;
