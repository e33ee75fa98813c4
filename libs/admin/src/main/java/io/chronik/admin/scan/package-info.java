/// Exact reads of committed records, for SQL and search. Unlike the search of `admin.record`, which skips what it
/// cannot read, these reads fail. Start with [io.chronik.admin.scan.TopicSource].
/// [io.chronik.admin.scan.ReadMemory] bounds what the readers of a process hold together.
@NullMarked
package io.chronik.admin.scan;

import org.jspecify.annotations.NullMarked;
