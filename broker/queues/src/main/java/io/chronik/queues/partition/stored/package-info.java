/// The stored state of a share partition: the start offset and ranges that Kafka stores, and the extension for
/// back-off, delay and order per key (`docs/design/queues.md`).
@NullMarked
package io.chronik.queues.partition.stored;

import org.jspecify.annotations.NullMarked;
