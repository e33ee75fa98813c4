/// An independent model of a queue, which checks what nodes deliver, confirm and store. It knows the committed logs
/// and the requests and responses at each node, but nothing of a share partition's memory. Start at [QueueOracle].
@NullMarked
package io.chronik.simulator.queues.model;

import org.jspecify.annotations.NullMarked;
