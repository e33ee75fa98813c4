/// Transactions on a node: the requests that go to their coordinator, and what that asks of other nodes.
///
/// Start reading at [TransactionApis][io.chronik.transactions.api.TransactionApis]. A partition's leader asks the
/// coordinator by [TransactionCoordinatorClient][io.chronik.transactions.api.TransactionCoordinatorClient] before it
/// takes a
/// transaction's first records; the coordinator tells the leaders by
/// [MarkerSender][io.chronik.transactions.api.MarkerSender] that it has ended.
@NullMarked
package io.chronik.transactions.api;

import org.jspecify.annotations.NullMarked;
