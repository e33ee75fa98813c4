/// A node's part in the trash for deleted topics (`docs/design/retention.md`): it serves the clients'
/// requests, purges what is due, and ends the transactions that a deletion interrupted. The decisions are in
/// the `metadata` module, and the files are handled by the partition registry.
///
/// Start reading at [NodeTrash].
@NullMarked
package io.chronik.server.trash;

import org.jspecify.annotations.NullMarked;
