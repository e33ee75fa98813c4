/// The transaction coordinator: a state machine on `__transaction_state`, with one entry for each transactional id.
///
/// Start reading at [Transactions][io.chronik.transactions.coordinator.Transactions]. Each request is decided by a
/// pure function of a [Transaction][io.chronik.transactions.coordinator.Transaction]. `TransactionShard` applies
/// the decisions, and Kafka's coordinator runtime commits and replays them.
@NullMarked
package io.chronik.transactions.coordinator;

import org.jspecify.annotations.NullMarked;
