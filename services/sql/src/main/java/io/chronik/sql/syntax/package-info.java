/// The text and the syntax tree of a user's statement: what it names, and whether it may run. No I/O.
@NullMarked
package io.chronik.sql.syntax;

import org.jspecify.annotations.NullMarked;
