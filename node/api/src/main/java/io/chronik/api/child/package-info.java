/// Child processes for work that must not be able to end or stall the node, such as SQL and search
/// (`docs/design/queries.md`). [io.chronik.server.child.ChildProcess] is the node's end, and
/// [io.chronik.server.child.ChildServer] the child's.
@NullMarked
package io.chronik.server.child;

import org.jspecify.annotations.NullMarked;
