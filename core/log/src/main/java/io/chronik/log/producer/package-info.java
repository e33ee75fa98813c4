/// Idempotence and transactions within one partition: duplicate detection, sequence and epoch checks, and the last
/// stable offset. It relies on `batch`, and on `segment` to rebuild its state from the log.
///
/// Start reading at [ClientAppend], which decides whether a client's batch is written, and then at
/// [SequenceCheck]. [ProducerStates] follows the appends, [ProducerRebuild] all other changes of the log, and
/// [ProducerEviction] forgets producers. [UnstableTransactions] computes the [LastStableOffset], and
/// [ProducerSnapshot] is the stored form of the state.
@NullMarked
package io.chronik.log.producer;

import org.jspecify.annotations.NullMarked;
