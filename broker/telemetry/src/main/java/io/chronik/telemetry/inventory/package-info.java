/// What one node knows about its clients: the topics and errors in their requests, and the metrics that they push.
/// It is only in memory, within the limit of `MemoryKind.CLIENTS`, and has no timer.
///
/// [TrafficObserver] feeds one [TrackedClient] for each client, and [ClientInventory] decides which of them are kept.
/// The lock of a client is taken before that of the inventory, never after it.
@NullMarked
package io.chronik.telemetry.inventory;

import org.jspecify.annotations.NullMarked;
