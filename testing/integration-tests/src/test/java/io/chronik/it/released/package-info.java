/// Backward compatibility: the data directories of earlier releases still open, and their commands, metrics and
/// routes still exist. Start at [ReleasedDataTest].
@NullMarked
package io.chronik.it.released;

import org.jspecify.annotations.NullMarked;
