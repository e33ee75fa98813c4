/// The transaction coordinator: a state machine on `__transaction_state`, one entry for each transactional id.
///
/// Start reading at [Transactions][io.chronik.transactions.coordinator.Transactions]. What a request comes to is
/// decided by pure functions on a [Transaction][io.chronik.transactions.coordinator.Transaction]; Kafka's
/// coordinator runtime replays and commits what they decide.
@NullMarked
package io.chronik.transactions.coordinator;

import org.jspecify.annotations.NullMarked;
