package io.chronik.quorum.raft;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.jspecify.annotations.Nullable;

/// A complete snapshot. It does not change, so any thread may read it.
final class DiskSnapshotReader implements RawSnapshotReader, AutoCloseable {
    private static final int BLOCK_BYTES = 64 << 10;

    private final OffsetAndEpoch id;
    private final Disk.DiskFile file;
    private final long sizeBytes;

    /// Opened lazily for the library, which reads snapshots through Kafka's `FileRecords`.
    private @Nullable FileRecords records;

    /// The CRC-32C of each block, from the time at which the whole snapshot was found intact.
    private volatile int @Nullable [] checksums;

    private volatile boolean isDamaged;

    private DiskSnapshotReader(OffsetAndEpoch id, Disk.DiskFile file, long sizeBytes) {
        this.id = id;
        this.file = file;
        this.sizeBytes = sizeBytes;
    }

    static DiskSnapshotReader open(Disk disk, Path path, OffsetAndEpoch id) throws IOException {
        Disk.DiskFile file = disk.openToRead(path);
        return new DiskSnapshotReader(id, file, file.size());
    }

    @Override
    public OffsetAndEpoch snapshotId() {
        return id;
    }

    @Override
    public long sizeInBytes() {
        return sizeBytes;
    }

    /// After [#isWhole], a part that has changed is returned as empty. The peer asks again, and finds no snapshot.
    @Override
    public UnalignedRecords slice(long position, int size) {
        int[] expected = checksums;
        if (expected == null) return new UnalignedMemoryRecords(read(position, size));
        int length = Math.clamp(sizeBytes - position, 0, size);
        int skipped = (int) (position % BLOCK_BYTES);
        try {
            ByteBuffer blocks = read(position - skipped, Math.ceilDiv(skipped + length, BLOCK_BYTES) * BLOCK_BYTES);
            if (match(blocks, (int) (position / BLOCK_BYTES), expected))
                return new UnalignedMemoryRecords(blocks.slice(skipped, length));
            isDamaged = true;
        } catch (UncheckedIOException unreadable) {
            isDamaged = true;
        }
        return new UnalignedMemoryRecords(ByteBuffer.allocate(0));
    }

    private static boolean match(ByteBuffer blocks, int firstBlock, int[] expected) {
        for (int at = 0; at < blocks.limit(); at += BLOCK_BYTES) {
            if (checksum(blocks.slice(at, Math.min(BLOCK_BYTES, blocks.limit() - at)))
                    != expected[firstBlock + at / BLOCK_BYTES]) return false;
        }
        return true;
    }

    /// Reads the file only the first time. From then on each [#slice] is compared with what was read.
    boolean isWhole() throws IOException {
        if (checksums == null && !isDamaged) {
            int[] found = new int[Math.toIntExact(Math.ceilDiv(sizeBytes, BLOCK_BYTES))];
            Arrays.setAll(found, block -> checksum(read((long) block * BLOCK_BYTES, BLOCK_BYTES)));
            isDamaged = !RaftFileScan.isWholeSnapshot(file);
            checksums = found;
        }
        return !isDamaged;
    }

    private static int checksum(ByteBuffer block) {
        CRC32C crc = new CRC32C();
        crc.update(block);
        return (int) crc.getValue();
    }

    private ByteBuffer read(long position, int size) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(sizeBytes - position, 0, size));
        try {
            if (file.read(bytes, position) < bytes.capacity()) throw new IOException("the file was truncated");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read snapshot " + file.path(), e);
        }
        return bytes.flip();
    }

    @Override
    public synchronized Records records() {
        if (file.channel().isEmpty()) {
            return MemoryRecords.readableRecords(read(0, Math.toIntExact(sizeBytes)));
        }
        FileRecords opened = records;
        if (opened == null) {
            try {
                opened = FileRecords.open(file.path().toFile(), false);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read snapshot " + file.path(), e);
            }
            records = opened;
        }
        return opened;
    }

    @Override
    public synchronized void close() throws IOException {
        if (records != null) records.close();
        file.close();
    }
}
