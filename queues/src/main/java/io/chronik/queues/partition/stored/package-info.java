/// The stored state of a share partition: the start offset and ranges that Kafka stores, and the extension for
/// back-off, delay and order per key (ADR 0092).
@NullMarked
package io.chronik.queues.partition.stored;

import org.jspecify.annotations.NullMarked;
