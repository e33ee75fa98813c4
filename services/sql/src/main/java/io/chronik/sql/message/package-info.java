/// The messages of SQL queries. The CLI, the HTTP API, the PostgreSQL port, the node and its child processes share
/// them.
@NullMarked
package io.chronik.sql.message;

import org.jspecify.annotations.NullMarked;
