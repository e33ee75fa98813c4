/// What the cluster's metadata remembers of its recoveries from a lost majority (ADR 0082).
@NullMarked
package io.chronik.metadata.recovery;

import org.jspecify.annotations.NullMarked;
