/// Converts between the engine's types and text, and PostgreSQL's types with their text and binary formats.
@NullMarked
package io.chronik.postgres.types;

import org.jspecify.annotations.NullMarked;
