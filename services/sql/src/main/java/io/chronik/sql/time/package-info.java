/// Tells a query which offsets it can skip for a condition on time (`docs/design/queries.md`). Runs in the
/// node.
@NullMarked
package io.chronik.sql.time;

import org.jspecify.annotations.NullMarked;
