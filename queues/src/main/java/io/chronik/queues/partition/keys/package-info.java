/// Order per key: which record of a key may be delivered, and which ones wait behind it (ADR 0092).
@NullMarked
package io.chronik.queues.partition.keys;

import org.jspecify.annotations.NullMarked;
