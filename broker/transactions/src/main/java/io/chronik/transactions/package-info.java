/// Idempotent and transactional producers, as a feature of the node.
///
/// Start reading at [TransactionsFeature][io.chronik.transactions.TransactionsFeature]. `api` has the request
/// handlers and the requests that a coordinator exchanges with other nodes; `coordinator` has the state machine.
@NullMarked
package io.chronik.transactions;

import org.jspecify.annotations.NullMarked;
