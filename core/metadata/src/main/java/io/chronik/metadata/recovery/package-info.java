/// What the cluster's metadata remembers of its recoveries from a lost majority
/// (`docs/design/membership.md`).
@NullMarked
package io.chronik.metadata.recovery;

import org.jspecify.annotations.NullMarked;
