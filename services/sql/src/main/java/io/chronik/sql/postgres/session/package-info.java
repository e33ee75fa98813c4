/// An authenticated PostgreSQL session: statements, portals, transactions and settings, on one thread that may
/// block. Start at [io.chronik.sql.postgres.session.ClientSession].
@NullMarked
package io.chronik.sql.postgres.session;

import org.jspecify.annotations.NullMarked;
