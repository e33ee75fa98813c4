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

    TailActivity(TailLimits limits) {
        this.limits = limits;
    }

    void onAppend(int appendedBytes) {
        appends++;
        bytes += appendedBytes;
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
    }

    /// The bytes that were appended since the last sweep.
    long newBytes() {
        return bytes;
    }

    /// Whether writing late saves more system calls than preallocating and trimming the file cost.
    boolean isBusy() {
        return appends >= limits.busyAppends() || bytes >= 2L * limits.pieceBytes();
    }

    /// Whether written bytes will probably be read from the file, and so belong in the page cache.
    boolean hasReaderBehind() {
        return behindSweeps > 0;
    }

    /// The size of the next chunk of memory: a slow log takes small ones.
    int chunkBytes(int shareBytes) {
        return recentBytes(shareBytes);
    }

    /// How much disk space to preallocate next. Recovery reads what is left of it after a crash.
    int aheadBytes() {
        return Math.max(Math.min(limits.pieceBytes(), limits.aheadBytes()), recentBytes(limits.aheadBytes()));
    }

    private int recentBytes(int atMost) {
        return Integer.highestOneBit(Math.clamp(earlierBytes + bytes, limits.blockBytes(), atMost));
    }
}
