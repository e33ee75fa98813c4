package io.chronik.sql.process;

import io.chronik.log.disk.DiskFull;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.Writer;
import io.chronik.protocol.Failure;
import io.chronik.sql.protocol.QueryLimits;

/// Sizes the temporary files of children by the room that the disk has for background work. Thread-safe.
public record TemporaryRoom(DiskSpace space) {
    /// Work that can choose the size of its pieces leaves most of the room to others.
    private static final int ROOM_SHARE = 4;

    private static final int DISK_SHARE = 20;
    private static final int RESERVE_SHARE = 4;
    private static final long MIN_URGENT_BYTES = 1 << 20;

    /// How much to claim for one piece of work.
    public long pieceBytes(long minBytes, long maxBytes) {
        long shareBytes = space.roomBytes(Writer.BACKGROUND) / ROOM_SHARE;
        return Math.max(minBytes, Math.min(shareBytes, maxPieceBytes(maxBytes)));
    }

    /// What [#pieceBytes] is on an empty disk.
    public long maxPieceBytes(long maxBytes) {
        long totalBytes = space.limits().totalBytes();
        return totalBytes == 0 ? maxBytes : Math.min(maxBytes, totalBytes / DISK_SHARE);
    }

    /// @throws Failure if there is no room. It says how much is missing.
    public DiskSpace.Claim claim(String work, long bytes) {
        return claim(Writer.BACKGROUND, work, bytes);
    }

    /// How much a child may take of the reserve.
    public long urgentBytes() {
        return Math.max(MIN_URGENT_BYTES, space.limits().reserveBytes() / RESERVE_SHARE);
    }

    /// Like [#claim], but it gets the room that is kept for tables, which producers cannot fill.
    public DiskSpace.Claim claimUrgently(String work, long bytes) {
        boolean isKept = bytes <= urgentBytes() + space.limits().tableBytes();
        return claim(isKept ? Writer.INTERNAL : Writer.BACKGROUND, work, bytes);
    }

    private DiskSpace.Claim claim(Writer writer, String work, long bytes) {
        try {
            return space.claim(writer, work, bytes);
        } catch (DiskFull e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    /// Limits spilling to one of `shares` equal parts of the room. It is not claimed, because little work spills. It
    /// ends before a search index, the trash or held records would have to go.
    public QueryLimits limit(QueryLimits limits, int shares) {
        long roomBytes = space.harmlessBytes() - space.limits().reserveBytes();
        long shareBytes = Math.max(0, roomBytes) / shares;
        return shareBytes >= limits.spillBytes()
                ? limits
                : new QueryLimits(limits.threads(), limits.memoryBytes(), shareBytes, true);
    }

    /// Whether the disk is below the floor of background work, whatever is claimed.
    boolean isExhausted() {
        SpaceLimits limits = space.limits();
        return space.roomBytes(Writer.RECORDS)
                < limits.floorBytes(Writer.BACKGROUND) - limits.floorBytes(Writer.RECORDS);
    }

    /// What a child may keep on an exhausted disk: what is claimed, until the internal topics would stop. Ending it for
    /// little would not help.
    long toleratedBytes() {
        return Math.max(MIN_URGENT_BYTES, space.roomBytes(Writer.INTERNAL) > 0 ? space.claimedBytes() : 0);
    }
}
