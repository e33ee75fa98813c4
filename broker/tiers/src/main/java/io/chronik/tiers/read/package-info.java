/// Reads of a log whose older part is in an object store (`docs/design/tiered-storage.md`). Nothing here
/// waits: a read whose data is not in memory starts the download, and says when to try again.
///
/// Start at [io.chronik.tiers.read.RemoteReads]. `TieredLog` is the view over both tiers, `BlockCache` downloads, and
/// `BlockMemory` decides what stays in memory.
@NullMarked
package io.chronik.tiers.read;

import org.jspecify.annotations.NullMarked;
