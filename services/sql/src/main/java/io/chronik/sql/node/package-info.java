/// Runs the queries of a node in a pool of child processes, with their authorization, deadlines and audit log
/// (`docs/design/queries.md`). Start at [io.chronik.sql.node.NodeQueries].
@NullMarked
package io.chronik.sql.node;

import org.jspecify.annotations.NullMarked;
