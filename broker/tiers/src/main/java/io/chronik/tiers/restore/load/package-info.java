/// Downloads the partitions that a restore has put in mode LOADING. [PartitionLoader] finds them, and a [PartitionLoad]
/// fills one log. [CopyReader] reads the batches of a copy. All of it blocks, on virtual threads.
@NullMarked
package io.chronik.tiers.restore.load;

import org.jspecify.annotations.NullMarked;
