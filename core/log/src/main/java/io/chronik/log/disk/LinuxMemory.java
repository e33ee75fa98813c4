package io.chronik.log.disk;

import io.chronik.log.disk.linux.LinuxCalls;
import io.chronik.log.disk.linux.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Native memory for direct I/O. A large range uses huge pages if the kernel provides them, so a write reaches the
/// device as one contiguous range instead of one per 4 KiB.
final class LinuxMemory implements Disk.Memory {
    private static final int HUGE_PAGE_BYTES = 2 << 20;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_HUGEPAGE = 14;
    private static final int MADV_POPULATE_WRITE = 23;

    private final LinuxCalls calls;
    private final Path path;
    private final MemorySegment memory;

    /// `path` is for error messages.
    LinuxMemory(LinuxCalls calls, int bytes, Path path) throws IOException {
        this.calls = calls;
        this.path = path;
        long page = bytes < HUGE_PAGE_BYTES ? Disk.PAGE_BYTES : HUGE_PAGE_BYTES;
        this.memory = calls.allocate(Math.ceilDiv(bytes, page) * page, page).asSlice(0, bytes);
        if (page == HUGE_PAGE_BYTES) advise(0, bytes, MADV_HUGEPAGE);
    }

    @Override
    public ByteBuffer bytes() {
        return memory.asByteBuffer();
    }

    @Override
    public void makeResident(int from, int to) {
        advise(from, to, MADV_POPULATE_WRITE);
    }

    @Override
    public void release() {
        // Whole huge pages only: the kernel rounds the length up, and a page can be larger than 4 KiB.
        advise(0, memory.byteSize() / HUGE_PAGE_BYTES * HUGE_PAGE_BYTES, MADV_DONTNEED);
    }

    private void advise(long from, long to, int advice) {
        try {
            var _ = calls.call(Numbered.MADVISE, path, memory.address() + from, to - from, advice, 0);
        } catch (IOException unsupported) {
            // The memory works without any advice.
        }
    }
}
