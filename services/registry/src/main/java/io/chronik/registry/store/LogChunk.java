package io.chronik.registry.store;

import org.apache.kafka.common.record.internal.MemoryRecords;

/// The leader's response to a read of its log.
///
/// @param records whole committed batches from the requested offset on; empty if there are none below `highWatermark`
/// @param isConfirmed whether the leader has confirmed that no other node has become the leader
public record LogChunk(int uncleanEpoch, long highWatermark, boolean isConfirmed, MemoryRecords records) {}
