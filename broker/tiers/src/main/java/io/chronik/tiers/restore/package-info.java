/// Restores a cluster or one topic from a backup (`docs/design/backup.md`). [ClusterRestorer] runs in a
/// starting node, and [RestoreService] serves clients. Both commit what the package `plan` decides, and the
/// package `load` then downloads the partitions that are not served from the store. The code here blocks.
@NullMarked
package io.chronik.tiers.restore;

import org.jspecify.annotations.NullMarked;
