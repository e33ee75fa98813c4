package io.chronik.log.space;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.disk.LogFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// The owner of one data directory's disk space. It grants room to each [Writer] down to that writer's floor, and its
/// [SpaceRelief] frees space in one order. It has no thread. Thread-safe; methods may block on the disk.
public final class DiskSpace {
    private static final long ASK_AFTER_BYTES = 16L << 20;
    private static final long AMPLE_BYTES = 1L << 30;
    private static final long BATCH_BYTES = 1 << 20;
    private static final long STANDSTILL_MS = 3_000;

    /// The free and total bytes of a file system.
    public record Usage(long usableBytes, long totalBytes) {
        static final Usage UNKNOWN = new Usage(0, 0);
    }

    public interface Volume {
        Usage measure() throws IOException;
    }

    /// Room that no other claim and no background work gets until it is closed.
    public interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    private final Volume volume;
    private final SpaceRelief relief = new SpaceRelief(this);
    private final WaitingWork waiting = new WaitingWork();
    private final ProducerBrake brake = new ProducerBrake();

    /// How many bytes may be written before the free space is queried again.
    private final AtomicLong grantedBytes = new AtomicLong();

    private final AtomicLong claimedBytes = new AtomicLong();
    private final AtomicLong deletingBytes = new AtomicLong();
    private final AtomicLong compactingBytes = new AtomicLong();
    private final AtomicLong compactedSegmentBytes = new AtomicLong();

    private volatile long totalBytes = -1;
    private volatile long tableBytes;
    private volatile boolean hasDeadLetters;
    private volatile int internalLogs;
    private volatile long nowMs;
    private volatile long lastRoomBytes = Long.MAX_VALUE;
    private volatile boolean ample = true;
    private volatile Runnable failedAppends = () -> {};
    private volatile Runnable shortage = () -> {};

    public DiskSpace(Volume volume) {
        this.volume = volume;
    }

    public static DiskSpace of(Disk disk, Path directory) {
        return new DiskSpace(() -> new Usage(disk.usableBytes(directory), disk.totalBytes(directory)));
    }

    /// The space for a log that may fill the disk.
    public static DiskSpace unlimited() {
        return new DiskSpace(() -> Usage.UNKNOWN);
    }

    public SpaceRelief relief() {
        return relief;
    }

    public ProducerBrake brake() {
        return brake;
    }

    // ---- Measuring ----

    /// @throws LogFailure if the disk cannot be measured
    public Usage usage() {
        try {
            Usage usage = volume.measure();
            totalBytes = usage.totalBytes;
            return usage;
        } catch (IOException e) {
            throw LogFailure.of("measuring the disk", e);
        }
    }

    /// A disk that cannot be measured refuses nothing, and fails the write instead.
    private Usage usageOrUnknown() {
        try {
            return usage();
        } catch (LogFailure unknown) {
            return Usage.UNKNOWN;
        }
    }

    /// The limits as of the last measurement.
    public SpaceLimits limits() {
        return limits(totalBytes < 0 ? usageOrUnknown() : new Usage(0, totalBytes));
    }

    /// The limits for a disk of that size with the same topics.
    public SpaceLimits limits(Usage usage) {
        return new SpaceLimits(usage.totalBytes, compactedSegmentBytes.get(), tableBytes, hasDeadLetters, internalLogs);
    }

    /// What `writer` may write now. It is negative by as much as the disk is below that writer's floor.
    public long roomBytes(Writer writer) {
        return roomBytes(writer, usageOrUnknown());
    }

    private long roomBytes(Writer writer, Usage usage) {
        if (usage.totalBytes == 0) return Long.MAX_VALUE / 2;
        SpaceLimits limits = limits(usage);
        long floorBytes = Math.max(limits.floorBytes(writer), SpaceLimits.withMargin(relief.recentMarkBytes(writer)));
        // A compaction's output is in the room that the others leave for it.
        floorBytes -= Math.min(compactingBytes.get() + deletingBytes.get(), limits.workBytes(writer));
        return usage.usableBytes - floorBytes - (writer.leavesClaims() ? claimedBytes.get() : 0);
    }

    /// Whether an ordinary batch would have been rejected at the last check. Does not block.
    public boolean isFull() {
        return totalBytes > 0 && isBelowOneBatch(lastRoomBytes);
    }

    private boolean isBelowOneBatch(long roomBytes) {
        return roomBytes < Math.min(BATCH_BYTES, limits().reserveBytes() / 4);
    }

    /// What work of no importance may take as a [Writer#BACKGROUND] without costing anything that users would miss.
    public long harmlessBytes() {
        Usage usage = usageOrUnknown();
        long roomBytes = roomBytes(Writer.BACKGROUND, usage);
        return usage.totalBytes == 0
                ? roomBytes
                : Math.min(roomBytes, usage.usableBytes - claimedBytes.get() - relief.lossMarkBytes(limits(usage)));
    }

    /// The usage once the files are gone that are being deleted or replaced.
    public Usage expectedUsage() {
        long pendingBytes = deletingBytes.get() + compactingBytes.get();
        Usage usage = usage();
        return new Usage(
                usage.usableBytes + Math.min(pendingBytes, Math.max(0, usage.totalBytes - usage.usableBytes)),
                usage.totalBytes);
    }

    /// Whether files are queued for deletion. Does not block.
    public boolean isDeleting() {
        return deletingBytes.get() > 0;
    }

    /// Measures all users.
    public SpaceReport report() {
        Usage usage = usage();
        long roomBytes = roomBytes(Writer.RECORDS, usage);
        return new SpaceReport(
                usage,
                isBelowOneBatch(roomBytes) ? Math.min(0, roomBytes) : roomBytes,
                relief.uses(limits(usage)),
                waiting.all());
    }

    // ---- Asking for room ----

    /// Accounts for `bytes` that are about to be written. While the disk has room, it is measured once for many calls.
    public void take(Writer writer, long bytes) throws DiskFull {
        if (writer.compareTo(Writer.BACKGROUND) <= 0 && grantedBytes.addAndGet(-bytes) >= 0) return;
        Usage usage = usageOrUnknown();
        long leftBytes = roomBytes(Writer.BACKGROUND, usage) - bytes;
        ample = leftBytes >= AMPLE_BYTES;
        // Other processes write to the disk too, and may fill it before the grant is used up.
        long maxBytes = usage.totalBytes == 0 ? ASK_AFTER_BYTES : limits(usage).reserveBytes() / 4;
        grantedBytes.set(Math.clamp(leftBytes / 2, 0, maxBytes));
        if (usage.usableBytes - bytes < relief.highestMarkBytes()) shortage.run();
        long roomBytes = roomBytes(writer, usage);
        if (roomBytes < bytes)
            throw new DiskFull(
                    "the disk is full except for the node's reserve (" + (usage.usableBytes - roomBytes) + " bytes)");
    }

    /// Accounts for `bytes` of `work` that counts as waiting if it is refused; see [#require].
    public void take(Writer writer, String work, long bytes) throws DiskFull {
        try {
            take(writer, bytes);
        } catch (DiskFull refused) {
            require(writer, work, bytes);
        }
    }

    /// Checks that `work` has room for `bytes`. If not, it counts as waiting: health and the [#report] name it, and
    /// what can go without a loss makes room. `work` reads like "the compaction of orders-0".
    public void require(Writer writer, String work, long bytes) throws DiskFull {
        Usage usage = usageOrUnknown();
        long lackingBytes = bytes - roomBytes(writer, usage);
        if (lackingBytes <= 0) {
            waiting.onGranted(work);
            return;
        }
        waiting.onRefused(work, usage.usableBytes + lackingBytes, nowMs);
        shortage.run();
        throw new DiskFull(work + " waits for " + text(lackingBytes) + " more free disk space");
    }

    /// Like [#require], for work that does not [#take] what it writes, such as that of a child process.
    public Claim claim(Writer writer, String work, long bytes) throws DiskFull {
        synchronized (claimedBytes) {
            require(writer, work, bytes + (writer.leavesClaims() ? 0 : claimedBytes.get()));
            claimedBytes.addAndGet(bytes);
        }
        AtomicBoolean isOpen = new AtomicBoolean(true);
        return () -> {
            if (isOpen.getAndSet(false)) claimedBytes.addAndGet(-bytes);
        };
    }

    /// `work` no longer waits, because it has found another way.
    public void withdraw(String work) {
        waiting.onGranted(work);
    }

    /// The sum of the open claims. Does not block.
    public long claimedBytes() {
        return claimedBytes.get();
    }

    /// The waiting work as of the last check. Does not block.
    public List<WaitingWork.Wait> waits() {
        return waiting.all();
    }

    /// The floor of background work, or a little more if work has waited there for some seconds. A mark for what should
    /// go only when nothing else lets that work continue.
    public long standstillBytes(SpaceLimits limits) {
        long floorBytes = limits.floorBytes(Writer.BACKGROUND);
        return Math.clamp(waiting.lastingBytes(nowMs - STANDSTILL_MS), floorBytes, floorBytes + ASK_AFTER_BYTES);
    }

    /// Rounded up.
    public static String text(long bytes) {
        if (bytes >= 10L << 30) return Math.ceilDiv(bytes, 1L << 30) + " GiB";
        return bytes >= 1 << 20 ? Math.ceilDiv(bytes, 1 << 20) + " MiB" : Math.ceilDiv(bytes, 1 << 10) + " KiB";
    }

    /// Whether there is enough free space to preallocate blocks.
    public boolean isAmple() {
        return ample;
    }

    /// Whether `bytes` may be preallocated. They count towards the next query of the free space.
    public boolean mayPreallocate(long bytes) {
        grantedBytes.addAndGet(-bytes);
        return ample;
    }

    // ---- What the logs tell it ----

    /// From now on, the disk keeps room to compact a segment of this size.
    public void onCompactedSegment(long sizeBytes) {
        if (sizeBytes > compactedSegmentBytes.get()) compactedSegmentBytes.accumulateAndGet(sizeBytes, Math::max);
    }

    /// Replaces what [#onCompactedSegment] has said, because topics and segments go.
    public void onLargestCompactedSegment(long sizeBytes) {
        compactedSegmentBytes.set(sizeBytes);
    }

    /// From now on, the disk keeps this much room for the jobs of Iceberg tables.
    public void keepForTables(long bytes) {
        tableBytes = bytes;
    }

    /// From now on, the disk keeps room for the dead letters of one segment, or no longer does.
    public void keepForDeadLetters(boolean isNeeded) {
        hasDeadLetters = isNeeded;
    }

    /// From now on, the disk keeps room for the small files of this many replicas of internal topics.
    public void keepForInternalLogs(int count) {
        internalLogs = count;
    }

    /// A compaction has written `bytes` that will replace other files. Negative when they have, or are deleted.
    public void onCompacting(long bytes) {
        compactingBytes.addAndGet(bytes);
    }

    /// Files of this size are queued for deletion. Negative when they are gone.
    public void onDeleting(long bytes) {
        deletingBytes.addAndGet(bytes);
    }

    public void onAppendFailed() {
        failedAppends.run();
    }

    // ---- Wiring ----

    /// `listener` runs for each append that the disk does not take.
    public void watchFailedAppends(Runnable listener) {
        failedAppends = listener;
    }

    /// `listener` runs, on any thread and possibly very often, when [SpaceRelief#check] should not wait for its pause.
    public void watchShortage(Runnable listener) {
        shortage = listener;
    }

    Usage onCheck(long checkMs) {
        nowMs = checkMs;
        Usage usage = usage();
        // Another program may have taken what was granted.
        if (roomBytes(Writer.BACKGROUND, usage) < 2 * ASK_AFTER_BYTES) grantedBytes.set(0);
        lastRoomBytes = roomBytes(Writer.RECORDS, usage);
        brake.onCheck(lastRoomBytes, checkMs);
        waiting.retain(usage.usableBytes, checkMs);
        return usage;
    }

    WaitingWork waiting() {
        return waiting;
    }
}
