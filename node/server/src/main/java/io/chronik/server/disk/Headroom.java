package io.chronik.server.disk;

import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceReport;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.Writer;

/// What producers can write before they are rejected, or something must be given up that users would miss. Not
/// thread-safe; it blocks on the disk.
final class Headroom {
    /// The users are measured again when the room has changed by this part of the headroom, which is far less than a
    /// firm forecast needs. So an idle node never measures them.
    private static final int DRIFT_SHARE = 2_000;

    private static final long MIN_DRIFT_BYTES = 64 << 10;

    private final DiskSpace space;
    private long measuredRoomBytes;
    private long yieldableBytes;

    Headroom(DiskSpace space) {
        this.space = space;
    }

    long measureBytes() {
        long roomBytes = space.roomBytes(Writer.RECORDS);
        long driftBytes = Math.max(MIN_DRIFT_BYTES, (roomBytes + yieldableBytes) / DRIFT_SHARE);
        if (Math.abs(roomBytes - measuredRoomBytes) < driftBytes) return roomBytes + yieldableBytes;
        SpaceReport report = space.report();
        measuredRoomBytes = report.roomBytes();
        // Nobody knows what a compaction will free. What it does free shows as a recovery.
        yieldableBytes = report.uses().stream()
                .filter(use -> !use.kind().isLoss() && use.kind() != SpaceUse.UNCOMPACTED)
                .mapToLong(SpaceReport.Use::yieldableBytes)
                .sum();
        return measuredRoomBytes + yieldableBytes;
    }
}
