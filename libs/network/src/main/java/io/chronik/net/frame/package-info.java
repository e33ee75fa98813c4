/// Splits a connection's bytes into Kafka's size-prefixed frames, for both inbound and outbound connections. Memory
/// is allocated only for bytes that have arrived, and is charged to a shared [MemoryBudget].
///
/// Start reading at [FrameReader].
@NullMarked
package io.chronik.net.frame;

import org.jspecify.annotations.NullMarked;
