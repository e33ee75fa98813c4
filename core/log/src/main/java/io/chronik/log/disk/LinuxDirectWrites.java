package io.chronik.log.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.chronik.log.disk.linux.LinuxCalls;
import io.chronik.log.disk.linux.LinuxCalls.Numbered;
import io.chronik.log.disk.linux.MountTable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Direct I/O with `O_DIRECT` and Linux AIO (`io_submit(2)`), which submits many writes with one system call.
final class LinuxDirectWrites implements DirectWrites {
    /// These file systems write into preallocated blocks, and keep the page cache coherent with direct writes.
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private static final int AT_ONCE = 64;

    /// The most buffers that one write may have.
    private static final int IOV_MAX = 1024;

    private static final short IOCB_CMD_PWRITEV = 8;

    // struct iocb. Its first field is returned as the first field of its io_event.
    private static final long IOCB_BYTES = 64;
    private static final long OPCODE_AT = 16;
    private static final long DESCRIPTOR_AT = 20;
    private static final long PIECES_AT = 24;
    private static final long PIECE_COUNT_AT = 32;
    private static final long POSITION_AT = 40;
    // struct io_event
    private static final long EVENT_BYTES = 32;
    private static final long RESULT_AT = 16;

    private final LinuxCalls calls;
    private final Path directory;
    private final long context;

    private LinuxDirectWrites(LinuxCalls calls, Path directory) throws IOException {
        this.calls = calls;
        this.directory = directory;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment made = arena.allocate(JAVA_LONG);
            var _ = calls.call(Numbered.IO_SETUP, directory, AT_ONCE, made.address(), 0, 0);
            this.context = made.get(JAVA_LONG, 0);
        }
    }

    /// Throws with the reason where direct I/O is unavailable.
    static DirectWrites of(Path directory) throws IOException {
        return new LinuxDirectWrites(callsFor(directory), directory);
    }

    /// Throws with the reason if `path` is not on a file system where direct I/O is known to work.
    static LinuxCalls callsFor(Path path) throws IOException {
        LinuxCalls calls = LinuxCalls.required();
        String fileSystem = MountTable.fileSystemOf(path);
        if (!FILE_SYSTEMS.contains(fileSystem)) throw new IOException("not supported on " + fileSystem);
        return calls;
    }

    @Override
    public int open(Path path) throws IOException {
        return calls.openDirect(path);
    }

    @Override
    public void reserve(int descriptor, long from, long to) throws IOException {
        var _ = calls.call(Numbered.FALLOCATE, directory, descriptor, 0, from, to - from);
    }

    @Override
    public void write(List<Write> wanted) throws IOException {
        List<Write> writes = new ArrayList<>(wanted.size());
        for (Write write : wanted) split(write, writes);
        for (int done = 0; done < writes.size(); ) {
            int count = Math.min(AT_ONCE, writes.size() - done);
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment requests = arena.allocate(JAVA_LONG, count);
                for (int i = 0; i < count; i++) requests.setAtIndex(JAVA_LONG, i, request(writes.get(done + i), arena));
                int taken = calls.call(Numbered.IO_SUBMIT, directory, context, count, requests.address(), 0);
                await(taken, arena);
                done += taken;
            }
        }
    }

    private static void split(Write write, List<Write> into) {
        List<ByteBuffer> pieces = write.pieces();
        long position = write.position();
        for (int from = 0; from < pieces.size(); from += IOV_MAX) {
            int to = Math.min(pieces.size(), from + IOV_MAX);
            into.add(new Write(write.descriptor(), position, pieces.subList(from, to)));
            position += into.getLast().bytes();
        }
    }

    /// Builds an iocb and returns its address.
    private static long request(Write write, Arena arena) {
        MemorySegment pieces = arena.allocate(JAVA_LONG, 2L * write.pieces().size());
        long field = 0;
        for (ByteBuffer piece : write.pieces()) {
            pieces.setAtIndex(JAVA_LONG, field++, MemorySegment.ofBuffer(piece).address());
            pieces.setAtIndex(JAVA_LONG, field++, piece.remaining());
        }
        MemorySegment request = arena.allocate(IOCB_BYTES, Long.BYTES);
        request.set(JAVA_LONG, 0, write.bytes());
        request.set(JAVA_SHORT, OPCODE_AT, IOCB_CMD_PWRITEV);
        request.set(JAVA_INT, DESCRIPTOR_AT, write.descriptor());
        request.set(JAVA_LONG, PIECES_AT, pieces.address());
        request.set(JAVA_LONG, PIECE_COUNT_AT, write.pieces().size());
        request.set(JAVA_LONG, POSITION_AT, write.position());
        return request.address();
    }

    private void await(int count, Arena arena) throws IOException {
        MemorySegment events = arena.allocate(count * EVENT_BYTES, Long.BYTES);
        for (int left = count; left > 0; ) {
            long next = events.address() + (count - left) * EVENT_BYTES;
            left -= calls.call(Numbered.IO_GETEVENTS, directory, context, left, left, next);
        }
        for (int i = 0; i < count; i++) {
            long wanted = events.get(JAVA_LONG, i * EVENT_BYTES);
            long result = events.get(JAVA_LONG, i * EVENT_BYTES + RESULT_AT);
            if (result < 0) throw new IOException(calls.errorText((int) -result));
            if (result != wanted) throw new IOException("only " + result + " of " + wanted + " bytes were written");
        }
    }

    @Override
    public void close(int descriptor) throws IOException {
        calls.close(descriptor, directory);
    }

    @Override
    public void close() throws IOException {
        var _ = calls.call(Numbered.IO_DESTROY, directory, context, 0, 0, 0);
    }
}
