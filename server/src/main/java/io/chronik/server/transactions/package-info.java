/// Transactions on a node: the requests that go to their coordinator, and what that asks of other nodes.
///
/// Start reading at [TransactionApis][io.chronik.server.transactions.TransactionApis]. A partition's leader asks the
/// coordinator by [TransactionCoordinatorClient][io.chronik.server.transactions.TransactionCoordinatorClient] before it
/// takes a
/// transaction's first records; the coordinator tells the leaders by
/// [MarkerSender][io.chronik.server.transactions.MarkerSender] that it has ended.
@NullMarked
package io.chronik.server.transactions;

import org.jspecify.annotations.NullMarked;
