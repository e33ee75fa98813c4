package io.chronik.tiers.restore.time;

import io.chronik.log.batch.BatchHeader;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Tells a compacted partition's copy that was appended to from one that was made anew after a compaction.
final class GrowthCheck implements CopyReader.BlockSink {
    private final long fromOffset;
    private final long endOffset;
    private long earlierBytes;
    private long laterRecords;

    private GrowthCheck(long fromOffset, long endOffset) {
        this.fromOffset = fromOffset;
        this.endOffset = endOffset;
    }

    /// Whether `later` has all the bytes of `earlier`, and then every offset below `endOffset`. Blocks on the store.
    static boolean hasOnlyGrown(CopyReader reader, RemoteLog earlier, JoinedCopy later, long endOffset) {
        GrowthCheck check =
                new GrowthCheck(Math.max(earlier.endOffset(), later.log().startOffset()), endOffset);
        List<RemoteSegment> rest = new ArrayList<>();
        for (RemoteSegment segment : later.segments()) {
            if (segment.endOffset() <= check.fromOffset) check.earlierBytes += segment.dataBytes();
            else rest.add(segment);
        }
        reader.read(rest, 0, check);
        return check.earlierBytes >= earlier.sizeBytes() && check.laterRecords >= endOffset - check.fromOffset;
    }

    @Override
    public boolean accept(ByteBuffer batches, long blockEndOffset) {
        for (int at = batches.position();
                BatchHeader.isWhole(batches, at);
                at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (BatchHeader.baseOffset(batches, at) >= endOffset) return false;
            if (BatchHeader.lastOffset(batches, at) < fromOffset) earlierBytes += BatchHeader.sizeBytes(batches, at);
            else laterRecords += BatchHeader.recordCount(batches, at);
        }
        return true;
    }
}
