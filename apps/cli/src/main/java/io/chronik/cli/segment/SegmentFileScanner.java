package io.chronik.cli.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Reads a segment file batch by batch, and validates each batch as recovery does: length, magic, CRC and offset
/// order. Stops at the first error, because nothing after it can be trusted.
///
///     baseOffset int64 | batchLength int32 | partitionLeaderEpoch int32 | magic int8 | ...
///
/// `batchLength` counts the bytes that follow it.
public final class SegmentFileScanner {
    /// What was found at a position in the file.
    public sealed interface Finding {
        long position();
    }

    /// An intact batch.
    public record Intact(long position, RecordBatch batch) implements Finding {}

    /// A corrupt batch. `reason` is human-readable.
    public record Damage(long position, String reason) implements Finding {}

    /// Preallocated space: only zeros from here to the end of the file.
    public record ZeroTail(long position, long sizeBytes) implements Finding {}

    /// The first blocks of a batch, followed by preallocated space, at the end of a log that a node is writing or
    /// was writing when it was killed.
    public record Unfinished(long position) implements Finding {}

    private static final int LENGTH_AT = 8;
    private static final int PREFIX_BYTES = 12;
    private static final int MAGIC_AT = 16;
    private static final int SMALLEST_BATCH_BYTES = 61;
    private static final int BLOCK_BYTES = 4096;

    private final SegmentBytes file;
    private final long fileSize;
    private long position;
    private long nextOffset;
    private int leaderEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private boolean stopped;

    /// `baseOffset` comes from the file name, and is the lowest offset that the file may contain.
    public SegmentFileScanner(FileChannel file, long baseOffset) throws IOException {
        this(SegmentBytes.of(file), baseOffset);
    }

    SegmentFileScanner(SegmentBytes file, long baseOffset) {
        this.file = file;
        this.fileSize = file.sizeBytes();
        this.nextOffset = baseOffset;
    }

    /// The next finding. Empty at the end of the file, and after any finding other than an intact batch.
    public Optional<Finding> next() throws IOException {
        if (stopped || position == fileSize) {
            return Optional.empty();
        }
        Finding finding = read();
        if (finding instanceof Damage && file.growing()) {
            // The node may have completed the batch since it was read.
            finding = isUnfinished() ? new Unfinished(position) : read();
        }
        switch (finding) {
            case Intact(long at, RecordBatch batch) -> {
                position = at + batch.sizeInBytes();
                nextOffset = batch.nextOffset();
                leaderEpoch = batch.partitionLeaderEpoch();
            }
            case Damage _, ZeroTail _, Unfinished _ -> stopped = true;
        }
        return Optional.of(finding);
    }

    private Finding read() throws IOException {
        long left = fileSize - position;
        ByteBuffer header = bytes(position, (int) Math.min(SMALLEST_BATCH_BYTES, left));
        if (isZero(header) && restIsZero()) {
            return new ZeroTail(position, left);
        }
        if (left < SMALLEST_BATCH_BYTES) {
            return damage("only " + left + " bytes left, less than a batch header");
        }
        byte magic = header.get(MAGIC_AT);
        if (magic != RecordBatch.MAGIC_VALUE_V2) {
            return damage("magic is " + magic + ", not 2");
        }
        long size = (long) header.getInt(LENGTH_AT) + PREFIX_BYTES;
        if (size < SMALLEST_BATCH_BYTES) {
            return damage("batch length " + (size - PREFIX_BYTES) + " is too small");
        }
        if (size > left || size > Integer.MAX_VALUE) {
            return damage("the batch has " + size + " bytes, but only " + left + " are left in the file");
        }
        return check(MemoryRecords.readableRecords(bytes(position, (int) size))
                .batches()
                .iterator()
                .next());
    }

    private Finding check(RecordBatch batch) {
        if (!batch.isValid()) {
            return damage("CRC does not match the content of the batch with base offset " + batch.baseOffset());
        }
        if (batch.baseOffset() < nextOffset) {
            return damage(
                    "base offset " + batch.baseOffset() + " is below " + nextOffset + ", the offset expected next");
        }
        if (batch.partitionLeaderEpoch() < leaderEpoch) {
            return damage("leader epoch " + batch.partitionLeaderEpoch() + " comes after epoch " + leaderEpoch);
        }
        if (batch.lastOffset() < batch.baseOffset()) {
            return damage("last offset " + batch.lastOffset() + " is below base offset " + batch.baseOffset());
        }
        return new Intact(position, batch);
    }

    private Damage damage(String reason) {
        return new Damage(position, reason);
    }

    /// A node writes whole blocks, so a batch that it has not finished has only zeros in its last block, and so has
    /// the place of the next header.
    private boolean isUnfinished() throws IOException {
        if (fileSize - position < SMALLEST_BATCH_BYTES) {
            return false;
        }
        long claimed = (long) bytes(position, SMALLEST_BATCH_BYTES).getInt(LENGTH_AT) + PREFIX_BYTES;
        long end = position + Math.max(claimed, SMALLEST_BATCH_BYTES);
        long lastBlock = (end - 1) / BLOCK_BYTES * BLOCK_BYTES;
        if (lastBlock <= Math.max(position, file.journaled().end() - 1) || end > fileSize) {
            return false;
        }
        return isZero(bytes(lastBlock, (int) (Math.min(fileSize, end + SMALLEST_BATCH_BYTES) - lastBlock)));
    }

    private boolean restIsZero() throws IOException {
        for (long at = position; at < fileSize; at += 1 << 20) {
            if (!isZero(bytes(at, (int) Math.min(1 << 20, fileSize - at)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isZero(ByteBuffer bytes) {
        for (int i = 0; i < bytes.limit(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    private ByteBuffer bytes(long at, int size) throws IOException {
        return file.read(at, size);
    }
}
