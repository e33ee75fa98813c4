/// Returns dead letters to the one share group that failed (`docs/design/queues.md`).
///
/// The [Ledger] records for each dead letter whether it was returned, and whether the group has finished it since.
/// It is stored in an internal topic ([LedgerStore]). [RedriveService] enters dead letters for clients. On the
/// leader of the source partition, a [RedriveQueue] hands them to the share partition, which delivers them under
/// their original topic, partition and offset. Start reading there.
@NullMarked
package io.chronik.queues.redrive;

import org.jspecify.annotations.NullMarked;
