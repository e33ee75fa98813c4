/// The handlers of the transaction APIs, the permissions that each API needs, and the requests that nodes exchange
/// for a transaction.
///
/// Start reading at [TransactionApis][io.chronik.transactions.api.TransactionApis]. Before a partition leader
/// appends the first records of a transaction, it asks the coordinator through
/// [TransactionCoordinatorClient][io.chronik.transactions.api.TransactionCoordinatorClient]. When the transaction
/// ends, the coordinator writes markers to the leaders through
/// [MarkerSender][io.chronik.transactions.api.MarkerSender].
@NullMarked
package io.chronik.transactions.api;

import org.jspecify.annotations.NullMarked;
