/// The read-only PostgreSQL port (`docs/design/queries.md`). This package accepts connections and
/// authenticates their clients; start at [io.chronik.postgres.PostgresPort]. No class of it is loaded
/// while the port is off.
@NullMarked
package io.chronik.postgres;

import org.jspecify.annotations.NullMarked;
