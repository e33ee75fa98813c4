package io.chronik.log.disk;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.chronik.log.disk.linux.LinuxCalls;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/// Queries and advises the page cache. Each call opens a descriptor of its own, because a `FileChannel` does not
/// expose one. Thread-safe.
final class LinuxPageCache {
    /// The fields of `struct cachestat`. The first is the number of cached pages.
    private static final int CACHESTAT_FIELDS = 5;

    private LinuxPageCache() {}

    static void advise(Path path, long from, long to, int advice) throws IOException {
        LinuxCalls calls = LinuxCalls.here().orElse(null);
        if (calls == null) return;
        int descriptor = calls.open(path);
        try {
            calls.advise(descriptor, from, to, advice);
        } finally {
            calls.close(descriptor, path);
        }
    }

    /// False if the file is gone, before Linux 6.5, and with pages larger than 4 KiB.
    static boolean has(Path path, long from, long to) {
        return from < to && cachedPages(path, from, to) >= Math.ceilDiv(to, Disk.PAGE_BYTES) - from / Disk.PAGE_BYTES;
    }

    /// False if the file is gone, and before Linux 6.5.
    static boolean lacks(Path path, long from, long to) {
        return from < to && cachedPages(path, from, to) == 0;
    }

    /// -1 if it is unknown.
    private static long cachedPages(Path path, long from, long to) {
        LinuxCalls calls = LinuxCalls.here().orElse(null);
        try {
            return calls == null ? -1 : cachedPages(calls, path, from, to);
        } catch (IOException unknown) {
            return -1;
        }
    }

    private static long cachedPages(LinuxCalls calls, Path path, long from, long to) throws IOException {
        int descriptor = calls.open(path);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment range = arena.allocateFrom(JAVA_LONG, from, to - from);
            MemorySegment counts = arena.allocate(JAVA_LONG, CACHESTAT_FIELDS);
            var _ = calls.call(LinuxCalls.Numbered.CACHESTAT, path, descriptor, range.address(), counts.address(), 0);
            return counts.get(JAVA_LONG, 0);
        } finally {
            calls.close(descriptor, path);
        }
    }
}
