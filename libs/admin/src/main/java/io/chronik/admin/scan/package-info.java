/// Exact reads of committed records, for SQL and search. Unlike the search of `admin.record`, which skips what it
/// cannot read, these reads fail. Start with [io.chronik.admin.scan.TopicSource].
@NullMarked
package io.chronik.admin.scan;

import org.jspecify.annotations.NullMarked;
