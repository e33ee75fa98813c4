package io.chronik.iceberg.node;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.log.space.DiskSpace;
import io.chronik.sql.process.TemporaryRoom;

/// The disk space for one job's temporary files. The job sizes its files by [#sizeBytes]. It has no say in the size of
/// those that it downloads, so each download renews the claim. The disk keeps room for one job, or a
/// table could not catch up on a full disk before its hold yields. Not thread-safe.
final class JobRoom implements AutoCloseable {
    private static final String WORK = "writing Iceberg tables";
    private static final long MIN_BYTES = 4 << 20;
    private static final long MAX_BYTES = 1536 << 20;

    /// The file, and a copy that a conversion may make twice as large.
    private static final int BYTES_PER_DOWNLOADED_BYTE = 3;

    private final TemporaryRoom room;
    private final long sizeBytes;
    private DiskSpace.Claim claim;

    /// Throws a `Failure` if there is no room.
    JobRoom(TemporaryRoom room, Job job) {
        this.room = room;
        long minBytes = Math.min(MIN_BYTES, room.urgentBytes());
        sizeBytes = writesRows(job) ? room.pieceBytes(minBytes, MAX_BYTES) : minBytes;
        // Cached keys stay after the job, and must not add up to the room of the internal topics.
        long marginBytes = addsKeys(job) ? room.space().limits().reserveBytes() / 2 : 0;
        claim = room.claimUrgently(WORK, sizeBytes + marginBytes);
    }

    private static boolean addsKeys(Job job) {
        return job instanceof Job.OnTable table
                && table.action() instanceof Job.Append
                && table.source().isLatest();
    }

    /// What the disk must keep for the tables.
    static long maxBytes(TemporaryRoom room) {
        return room.maxPieceBytes(MAX_BYTES);
    }

    private static boolean writesRows(Job job) {
        return switch (job) {
            case Job.WriteFile _ -> true;
            case Job.Survey _, Job.ListFiles _, Job.FindLast _, Job.InspectFile _ -> false;
            case Job.OnTable table ->
                switch (table.action()) {
                    case Job.Append _, Job.Convert _, Job.Maintain _, Job.Purge _ -> true;
                    case Job.Open _, Job.Sweep _, Job.Drop _ -> false;
                };
        };
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /// Throws a `Failure` if there is no room for the call.
    void onCall(StoreCall call) {
        if (!(call instanceof StoreCall.Download download) || download.sizeBytes() < 0) return;
        claim.close();
        long neededBytes = BYTES_PER_DOWNLOADED_BYTE * download.sizeBytes();
        // Under another name, or the smaller jobs that get their room would end this wait.
        claim = neededBytes > sizeBytes
                ? room.claimUrgently("rewriting a file of an Iceberg table", neededBytes)
                : room.claimUrgently(WORK, sizeBytes);
    }

    @Override
    public void close() {
        claim.close();
    }
}
