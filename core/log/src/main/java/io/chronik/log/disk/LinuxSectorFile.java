package io.chronik.log.disk;

import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.linux.LinuxCalls;
import io.chronik.log.disk.linux.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/// A file that is written with direct I/O in sectors of 512 bytes. Java's own direct I/O insists on the block size
/// of the file system, which is usually 4 KiB. Everything but writing goes to an ordinary descriptor.
final class LinuxSectorFile implements DiskFile {
    private final LinuxCalls calls;
    private final DiskFile plain;
    private final int descriptor;

    private LinuxSectorFile(LinuxCalls calls, DiskFile plain, int descriptor) {
        this.calls = calls;
        this.plain = plain;
        this.descriptor = descriptor;
    }

    /// Empty if the file system or the device needs a larger alignment.
    static Optional<DiskFile> open(Disk disk, Path path) {
        try {
            LinuxCalls calls = LinuxDirectWrites.callsFor(path);
            int descriptor = calls.openDirect(path);
            try {
                ByteBuffer probe = new LinuxMemory(calls, Disk.SECTOR_BYTES, path).bytes();
                transfer(calls, Numbered.PREAD, path, descriptor, probe, Disk.SECTOR_BYTES);
                return Optional.of(new LinuxSectorFile(calls, disk.open(path, false), descriptor));
            } catch (IOException e) {
                calls.close(descriptor, path);
                throw e;
            }
        } catch (IOException unsupported) {
            return Optional.empty();
        }
    }

    private static void transfer(LinuxCalls calls, Numbered call, Path path, int descriptor, ByteBuffer bytes, long at)
            throws IOException {
        if (!bytes.isDirect()) throw new IOException("direct I/O needs a direct buffer");
        try {
            long address = MemorySegment.ofBuffer(bytes).address();
            int count = calls.call(call, path, descriptor, address, bytes.remaining(), at);
            if (count != bytes.remaining()) throw new IOException(call + " of " + path + " was cut short");
        } finally {
            Reference.reachabilityFence(bytes);
        }
        bytes.position(bytes.limit());
    }

    @Override
    public int alignmentBytes() {
        return Disk.SECTOR_BYTES;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        transfer(calls, Numbered.PWRITE, path(), descriptor, source, position);
    }

    @Override
    public Path path() {
        return plain.path();
    }

    @Override
    public long size() throws IOException {
        return plain.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return plain.read(target, position);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        plain.truncate(sizeBytes);
    }

    @Override
    public void sync() throws IOException {
        plain.sync();
    }

    @Override
    public void syncOverwrites() throws IOException {
        plain.syncOverwrites();
    }

    @Override
    public void close() throws IOException {
        try (plain) {
            calls.close(descriptor, path());
        }
    }
}
