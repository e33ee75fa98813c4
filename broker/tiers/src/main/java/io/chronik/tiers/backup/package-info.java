/// The continuous backup. Partition leaders copy the records, and the controller writes backup points that say how
/// complete those copies are. Start at [PointWriter]; [NodeBackup] runs it on a node.
@NullMarked
package io.chronik.tiers.backup;

import org.jspecify.annotations.NullMarked;
