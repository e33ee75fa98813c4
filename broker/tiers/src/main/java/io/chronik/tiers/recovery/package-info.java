/// What `chronik cluster recover` learns from the object store.
@NullMarked
package io.chronik.tiers.recovery;

import org.jspecify.annotations.NullMarked;
