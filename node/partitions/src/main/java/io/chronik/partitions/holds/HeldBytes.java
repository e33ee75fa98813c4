package io.chronik.partitions.holds;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;

/// Measures a range of offsets. It may read the indexes of the local log.
public final class HeldBytes {
    private HeldBytes() {}

    public static long local(PartitionView view, long fromOffset, long endOffset) {
        return fromOffset >= endOffset ? 0 : from(view.log(), fromOffset) - from(view.log(), endOffset);
    }

    /// The size of the records that are only in the object store, estimated from their average size.
    public static long remote(PartitionView view, long fromOffset, long endOffset) {
        RemotePart remote = view.remote();
        long count =
                Math.min(Math.min(endOffset, remote.endOffset()), view.log().startOffset())
                        - Math.max(fromOffset, remote.startOffset());
        if (!remote.isServed() || count <= 0) return 0;
        return (long) ((double) remote.reader().sizeBytes() * count / (remote.endOffset() - remote.startOffset()));
    }

    private static long from(LogView log, long offset) {
        if (offset >= log.endOffset()) return 0;
        return log.segmentsFrom(Math.max(offset, log.startOffset())).stream()
                .mapToLong(SegmentInfo::sizeBytes)
                .sum();
    }
}
