/// Tells a query which offsets it can skip for a condition on time (ADR 0106). Runs in the node.
@NullMarked
package io.chronik.sql.time;

import org.jspecify.annotations.NullMarked;
