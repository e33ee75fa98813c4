/// Splits SQL text into statements, and recognizes those that the port runs itself. The engine parses queries and
/// decides what may run, so nothing here is a security check.
@NullMarked
package io.chronik.postgres.syntax;

import org.jspecify.annotations.NullMarked;
