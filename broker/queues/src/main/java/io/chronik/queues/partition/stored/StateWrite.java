package io.chronik.queues.partition.stored;

import java.util.List;

/// Changes to a [StoredState], which are stored together or not at all. A write that follows a failed one includes
/// its changes, and the failed one may still arrive later. The store therefore never lowers the start offset.
///
/// @param sequence rises with each write. The write confirms every ticket up to this number.
/// @param deliveryCompleteCount the finished offsets from the start offset on, for the lag (KIP-1226)
/// @param ranges ascending and disjoint; empty if only the start offset has moved
/// @param extension to be [merged][StateExtension#merge] into the stored one, unless it is [StateExtension#NONE]
public record StateWrite(
        long sequence,
        long startOffset,
        int deliveryCompleteCount,
        List<StoredRange> ranges,
        StateExtension extension) {
    public StateWrite {
        ranges = List.copyOf(ranges);
    }
}
