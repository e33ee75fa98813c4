/// Order per key: which record of a key may be delivered, and which ones wait behind it
/// (`docs/design/queues.md`).
@NullMarked
package io.chronik.queues.partition.keys;

import org.jspecify.annotations.NullMarked;
