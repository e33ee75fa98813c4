package io.chronik.links.mirror;

import org.apache.kafka.common.record.internal.MemoryRecords;

/// The source's successful response for one partition. `records` may end inside a batch. Their buffer is changed in
/// place, and is not used after the call that delivers it. `logStartOffset` is -1 if the source does not report it.
///
/// `exhaustive` means that the whole response had no records and was not throttled, so that no limit can be the
/// reason why this partition has none.
public record SourceFetch(
        long fetchOffset, MemoryRecords records, long highWatermark, long logStartOffset, boolean exhaustive) {}
