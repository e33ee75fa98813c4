/// Backup points: the cluster's metadata at one moment, stored beside the partitions' objects that it refers to.
/// Start at [BackupPoints], which reads and writes them. Its methods block, and need no running cluster.
@NullMarked
package io.chronik.tiers.backup.point;

import org.jspecify.annotations.NullMarked;
