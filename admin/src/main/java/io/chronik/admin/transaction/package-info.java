/// Open transactions. What their coordinators know (`Coordinated`) is held against what is open in partitions
/// ([PartitionTransactions]), since only that keeps readers waiting.
@NullMarked
package io.chronik.admin.transaction;

import org.jspecify.annotations.NullMarked;
