package io.chronik.log.cleaner;

import java.nio.ByteBuffer;

/// Runs a compaction as a bug in the filter would.
public final class WrongCompaction {
    private WrongCompaction() {}

    public static void dropEverything(Compaction compaction) {
        ((SegmentCompaction) compaction).runWith(_ -> _ -> ByteBuffer.allocate(0));
    }
}
