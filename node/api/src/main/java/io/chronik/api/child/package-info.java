/// Child processes for work that must not be able to end or stall the node, such as SQL and search
/// (`docs/design/queries.md`). [ChildProcess] is the node's end, and [ChildServer] the child's.
@NullMarked
package io.chronik.api.child;

import org.jspecify.annotations.NullMarked;
