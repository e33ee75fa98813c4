/// Damage to every kind of file in a data directory, on real nodes. Start at [DamagedFilesTest].
@NullMarked
package io.chronik.it.fault.files;

import org.jspecify.annotations.NullMarked;
