package io.chronik.host.lane;

/// The sizes of the thread pools that grow with the machine (`docs/design/requests.md`). A pool starts a
/// thread only when it has work for it.
///
/// @param cores the CPUs that the process may use, which respects a container's limit
public record ThreadCounts(int cores, long heapBytes) {
    private static final int MAX_THREADS = 16;
    private static final long HEAP_BYTES_PER_REQUEST_THREAD = 512L << 20;

    public static ThreadCounts ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new ThreadCounts(runtime.availableProcessors(), runtime.maxMemory());
    }

    /// The event loops of the internal listener, which send records to the followers.
    public int peerLoops() {
        return Math.clamp(cores / 4, 1, MAX_THREADS);
    }

    /// Workers block on the disk, so even one core has two.
    public int workers() {
        return Math.clamp(cores / 2, 2, MAX_THREADS);
    }

    /// The number of disk readers, which is also the number of reads that a group commit can find ahead of it at the
    /// disk.
    public int diskReaders() {
        return Math.clamp(cores, 2, MAX_THREADS);
    }

    /// Each may be building a response that describes the whole cluster, so more than four need a large heap.
    public int requestThreads() {
        long affordable = Math.min(cores / 2, heapBytes / HEAP_BYTES_PER_REQUEST_THREAD);
        return Math.clamp(affordable, Math.clamp(cores, 2, 4), MAX_THREADS);
    }
}
