/// Rewrites PostgreSQL's expressions so that the engine gives PostgreSQL's results. No I/O. Start with
/// [io.chronik.postgres.dialect.Dialect].
@NullMarked
package io.chronik.postgres.dialect;

import org.jspecify.annotations.NullMarked;
