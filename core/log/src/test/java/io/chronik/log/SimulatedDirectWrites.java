package io.chronik.log;

import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Of a [SimulatedDisk]: ordinary writes, which must be of whole sectors that the file has.
final class SimulatedDirectWrites implements DirectWrites {
    static final int SECTOR_BYTES = 512;

    private final SimulatedDisk disk;
    private final SimulatedDisk.Faults faults;
    private final Map<Integer, DiskFile> files = new HashMap<>();
    private int lastDescriptor;

    SimulatedDirectWrites(SimulatedDisk disk, SimulatedDisk.Faults faults) {
        this.disk = disk;
        this.faults = faults;
    }

    @Override
    public int open(Path path) throws IOException {
        files.put(++lastDescriptor, disk.open(path, false));
        return lastDescriptor;
    }

    @Override
    public void reserve(int descriptor, long from, long to) throws IOException {
        DiskFile file = Objects.requireNonNull(files.get(descriptor));
        file.write(ByteBuffer.allocate((int) (to - file.size())), file.size());
    }

    @Override
    public void write(List<Write> writes) throws IOException {
        for (Write write : writes) {
            DiskFile file = Objects.requireNonNull(files.get(write.descriptor()));
            long at = write.position();
            for (ByteBuffer piece : write.pieces()) {
                long end = at + piece.remaining();
                if (at % SECTOR_BYTES != 0
                        || end % SECTOR_BYTES != 0
                        || (end > file.size() && !disk.wasReplaced(file.path()))) {
                    throw new AssertionError("a direct write of " + at + "-" + end + " in " + file.size() + " bytes");
                }
                faults.before(SimulatedDisk.Operation.WRITE_DIRECTLY, file.path());
                file.write(piece, at);
                at = end;
            }
        }
    }

    /// The file's other descriptor hears of failed writes, so this one may go unsynced.
    @Override
    public void close(int descriptor) {
        Objects.requireNonNull(files.remove(descriptor));
    }

    @Override
    public void close() {}
}
