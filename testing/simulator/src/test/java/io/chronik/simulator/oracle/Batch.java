package io.chronik.simulator.oracle;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// A record batch as stored in a log. `crc` covers its bytes except for the offset and the leader epoch.
public record Batch(
        long baseOffset,
        long endOffset,
        int epoch,
        int crc,
        long producerId,
        short producerEpoch,
        int sequence,
        Kind kind) {
    private static final int HEADER_BYTES = 61;
    private static final int ATTRIBUTES_AT = 21;
    private static final int RECORD_COUNT_AT = 57;
    private static final int TRANSACTIONAL = 0x10;
    private static final int CONTROL = 0x20;

    enum Kind {
        PLAIN,
        IN_TRANSACTION,
        COMMIT,
        ABORT
    }

    boolean endsTransaction() {
        return kind == Kind.COMMIT || kind == Kind.ABORT;
    }

    /// Adds the batches from `position` on that are whole, with the right checksum, and continue at or above
    /// `fromOffset`. Returns where they end.
    static int parse(byte[] bytes, int position, long fromOffset, List<Batch> into) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int at = position;
        long expected = fromOffset;
        while (bytes.length - at >= HEADER_BYTES) {
            long size = 12L + buffer.getInt(at + 8);
            long baseOffset = buffer.getLong(at);
            if (size < HEADER_BYTES || at + size > bytes.length || baseOffset < expected) break;
            CRC32C crc = new CRC32C();
            crc.update(bytes, at + ATTRIBUTES_AT, (int) size - ATTRIBUTES_AT);
            if (buffer.get(at + 16) != 2 || buffer.getInt(at + 17) != (int) crc.getValue()) break;
            long endOffset = baseOffset + buffer.getInt(at + 23) + 1;
            into.add(new Batch(
                    baseOffset,
                    endOffset,
                    buffer.getInt(at + 12),
                    (int) crc.getValue(),
                    buffer.getLong(at + 43),
                    buffer.getShort(at + 51),
                    buffer.getInt(at + 53),
                    kind(buffer, at)));
            expected = endOffset;
            at += (int) size;
        }
        return at;
    }

    private static Kind kind(ByteBuffer buffer, int at) {
        short attributes = buffer.getShort(at + ATTRIBUTES_AT);
        if ((attributes & TRANSACTIONAL) == 0) return Kind.PLAIN;
        if ((attributes & CONTROL) == 0) return Kind.IN_TRANSACTION;
        // A link copies markers that its source's compaction has emptied.
        if (buffer.getInt(at + RECORD_COUNT_AT) == 0) return Kind.PLAIN;
        ByteBuffer record = buffer.duplicate().position(at + HEADER_BYTES);
        ByteUtils.readVarint(record);
        record.get();
        ByteUtils.readVarlong(record);
        ByteUtils.readVarint(record);
        ByteUtils.readVarint(record);
        boolean commits = record.getShort(record.position() + Short.BYTES) == ControlRecordType.COMMIT.type();
        return commits ? Kind.COMMIT : Kind.ABORT;
    }
}
