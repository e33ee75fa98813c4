package io.chronik.log.batch;

import io.chronik.base.Digests;
import io.chronik.log.batch.RecordCursor.Caps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/// The records of a batch as offsets, timestamps and hashes of the rest. They are streamed, so that records of any
/// size can be compared. Not thread-safe.
public final class RecordDigests implements AutoCloseable {
    private final ByteBuffer batch;
    private final RecordBytes records;
    private final MessageDigest sha256 = Digests.sha256();
    private int leftCount;
    private long offset = -1;
    private long timestampMs;
    private byte[] digest = {};

    public RecordDigests(ByteBuffer batch) {
        this.batch = batch;
        this.records = RecordBytes.of(batch, 0, Caps.NONE);
        this.leftCount = BatchHeader.recordCount(batch, 0);
    }

    /// Returns false at the end of the batch.
    public boolean next() throws IOException {
        if (leftCount <= 0) return false;
        leftCount--;
        int length = records.varint();
        long start = records.position();
        var _ = records.next(); // The attributes are unused.
        long ownMs = BatchHeader.baseTimestamp(batch, 0) + records.varlong();
        timestampMs = BatchHeader.isLogAppendTime(batch, 0) ? BatchHeader.maxTimestamp(batch, 0) : ownMs;
        offset = BatchHeader.baseOffset(batch, 0) + records.varint();
        records.copy(
                (int) (length - (records.position() - start)),
                (bytes, at, count) -> sha256.update(bytes.slice(at, count)));
        digest = sha256.digest();
        return true;
    }

    /// -1 before the first record.
    public long offset() {
        return offset;
    }

    /// Whether the current records have the same timestamp, key, value and headers.
    public boolean isSameAs(RecordDigests other) {
        return timestampMs == other.timestampMs && MessageDigest.isEqual(digest, other.digest);
    }

    @Override
    public void close() {
        records.close();
    }
}
