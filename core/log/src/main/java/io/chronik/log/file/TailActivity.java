package io.chronik.log.file;

/// How much a [Tail] has been used in this period between two sweeps and in the one before, and what follows from
/// that. Guarded by the tail's monitor.
final class TailActivity {
    private final TailLimits limits;
    private int appends;
    private long bytes;
    private long earlierBytes;

    /// For how many more sweeps a reader counts as being behind the memory.
    private int behindSweeps;

    /// For how many more sweeps the log counts as being read.
    private int readSweeps;

    TailActivity(TailLimits limits) {
        this.limits = limits;
    }

    void onAppend(int appendedBytes) {
        appends++;
        bytes += appendedBytes;
    }

    void onRead() {
        readSweeps = 2;
    }

    /// A reader needed bytes that the tail has dropped.
    void onReadBehind() {
        behindSweeps = 2;
    }

    void onSweep() {
        earlierBytes = bytes;
        bytes = 0;
        appends = 0;
        behindSweeps = Math.max(0, behindSweeps - 1);
        readSweeps = Math.max(0, readSweeps - 1);
    }

    /// The bytes that were appended since the last sweep.
    long newBytes() {
        return bytes;
    }

    /// Whether writing late saves more system calls than preallocating and trimming the file cost.
    boolean isBusy() {
        return appends >= limits.busyAppends() || bytes >= 2L * limits.pieceBytes();
    }

    /// Whether bytes are worth keeping in memory after they are written.
    boolean hasReader() {
        return readSweeps > 0;
    }

    /// How many bytes a background write should have. A fast log collects some tens of milliseconds of its data.
    long writeBytes(int shareBytes) {
        long wanted = Math.clamp((earlierBytes + bytes) / 64, limits.pieceBytes(), 16L * limits.pieceBytes());
        return Math.min(wanted, 2L * shareBytes);
    }

    /// Whether written bytes will probably be read from the file, and so belong in the page cache.
    boolean hasReaderBehind() {
        return behindSweeps > 0;
    }

    /// The size of the next chunk of memory: a slow log takes small ones.
    int chunkBytes(int shareBytes) {
        return recentBytes(Math.min(shareBytes, limits.pieceBytes()));
    }

    /// How much disk space to preallocate next. Recovery reads what is left of it after a crash.
    int aheadBytes() {
        return Math.max(Math.min(limits.pieceBytes(), limits.aheadBytes()), recentBytes(limits.aheadBytes()));
    }

    private int recentBytes(int atMost) {
        return Integer.highestOneBit(Math.clamp(earlierBytes + bytes, limits.blockBytes(), atMost));
    }
}
