/// Changes a table's metadata with Iceberg's library, in the child. No other package uses that library. Start at
/// [TableJob].
@NullMarked
package io.chronik.iceberg.table;

import org.jspecify.annotations.NullMarked;
