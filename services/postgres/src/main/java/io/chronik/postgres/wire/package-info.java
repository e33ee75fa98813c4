/// The messages of PostgreSQL's frontend/backend protocol 3.0, and its errors. Nothing here knows about queries.
@NullMarked
package io.chronik.postgres.wire;

import org.jspecify.annotations.NullMarked;
