/// What the cluster's metadata remembers of lost history (`docs/design/history.md`), and of recoveries from a lost
/// majority (`docs/design/membership.md`).
@NullMarked
package io.chronik.metadata.recovery;

import org.jspecify.annotations.NullMarked;
