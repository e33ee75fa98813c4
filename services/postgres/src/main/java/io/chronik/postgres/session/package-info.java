/// An authenticated PostgreSQL session: statements, portals, transactions and settings, on one thread that may
/// block. Start at [io.chronik.postgres.session.ClientSession].
@NullMarked
package io.chronik.postgres.session;

import org.jspecify.annotations.NullMarked;
