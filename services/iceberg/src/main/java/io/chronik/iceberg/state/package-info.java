/// What a table records about itself, and what follows from that. No I/O. [TableState] and [Head] are stored as JSON
/// with the names of their components.
@NullMarked
package io.chronik.iceberg.state;

import org.jspecify.annotations.NullMarked;
