/// Listing and aborting transactions. Hanging transactions are found by comparing what the coordinators know
/// ([CoordinatedTransactions]) with what is open in the partitions ([PartitionTransactions]), which is what
/// actually blocks consumers. Start reading at [ListedTransaction].
@NullMarked
package io.chronik.admin.transaction;

import org.jspecify.annotations.NullMarked;
