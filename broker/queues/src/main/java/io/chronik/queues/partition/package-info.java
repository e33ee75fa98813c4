/// A share partition as a pure state machine: which records of one topic partition a share group has yet to
/// process, who holds them, and what must be stored (`docs/design/queues.md`). It does no I/O, and has no
/// thread, clock or randomness. Start reading at [io.chronik.queues.partition.SharePartition].
///
/// | Package | Contents |
/// |---|---|
/// | `stored` | What the share coordinator and the redrive ledger store |
/// | `scan` | Batches of the log, and the keys and due times in them |
/// | `delay` | The index of records that are not due yet |
/// | `keys` | The queue of each key, for order per key |
/// | `ranges` | Sets and heaps of offsets |
@NullMarked
package io.chronik.queues.partition;

import org.jspecify.annotations.NullMarked;
