package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// A transaction marker: a control batch with one record that commits or aborts a producer's transaction in one
/// partition.
///
/// An abort marker also carries the transaction's first offset in a record header, which consumers ignore. A
/// segment's transaction index can therefore be rebuilt from that segment alone
/// (`docs/design/coordinators.md`).
///
/// @param timestampMs for its batch, or -1 for the time of the append. It is -1 in a marker that was read.
public record EndMarker(long producerId, short producerEpoch, int coordinatorEpoch, boolean aborts, long timestampMs) {
    private static final byte[] HEADER = "began".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_VALUE_BYTES = 2 * Long.BYTES;

    /// The size of the record header, including the lengths of its key and value.
    private static final int HEADER_BYTES = 1 + HEADER.length + 1 + HEADER_VALUE_BYTES;

    /// A version and the coordinator epoch.
    private static final int VALUE_BYTES = Short.BYTES + Integer.BYTES;
    /// No marker is this large, so a larger control batch is corrupt.
    public static final int MAX_BYTES = 256;

    /// The header of an abort marker. The transaction has no record below `firstOffset`, and no transaction that
    /// ends later has a record below `stableOffset`.
    public record Began(long firstOffset, long stableOffset) {}

    /// A marker in a log.
    public record Written(
            EndMarker marker, long offset, @Nullable Began began) {}

    public EndMarker(long producerId, short producerEpoch, int coordinatorEpoch, boolean aborts) {
        this(producerId, producerEpoch, coordinatorEpoch, aborts, -1);
    }

    /// Whether the producer id and epoch are valid.
    public boolean hasProducer() {
        return producerId >= 0 && producerEpoch >= 0;
    }

    /// Parses `records`, which must be one transaction marker.
    public static EndMarker of(MemoryRecords records) {
        ByteBuffer buffer = records.buffer();
        Written written = read(buffer, buffer.position());
        if (written == null) throw new IllegalArgumentException("not a transaction marker");
        return written.marker;
    }

    public ByteBuffer batch(@Nullable Began began, long nowMs) {
        ControlRecordType type = aborts ? ControlRecordType.ABORT : ControlRecordType.COMMIT;
        ByteBuffer plain = MemoryRecords.withEndTransactionMarker(
                        timestampMs < 0 ? nowMs : timestampMs,
                        producerId,
                        producerEpoch,
                        new EndTransactionMarker(type, coordinatorEpoch))
                .buffer();
        return began == null ? plain : with(began, plain);
    }

    private static ByteBuffer with(Began began, ByteBuffer plain) {
        ByteBuffer record = plain.slice(BatchHeader.SIZE, plain.limit() - BatchHeader.SIZE);
        int bodyBytes = ByteUtils.readVarint(record) - 1; // Without the last byte, the header count of 0.
        int length = bodyBytes + 1 + HEADER_BYTES;
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE + ByteUtils.sizeOfVarint(length) + length);
        batch.put(plain.slice(0, BatchHeader.SIZE));
        ByteUtils.writeVarint(length, batch);
        batch.put(record.slice(record.position(), bodyBytes));
        ByteUtils.writeVarint(1, batch);
        ByteUtils.writeVarint(HEADER.length, batch);
        batch.put(HEADER);
        ByteUtils.writeVarint(HEADER_VALUE_BYTES, batch);
        batch.putLong(began.firstOffset).putLong(began.stableOffset).flip();
        BatchHeader.describe(batch, 0, batch.limit(), CompressionType.NONE.id);
        BatchHeader.stamp(batch, 0, false, BatchHeader.maxTimestamp(batch, 0));
        return batch;
    }

    /// What [#withCompactedEndOffset] has noted in the control batch `batch`. One that is no marker has its own end.
    public static OptionalLong compactedEndOffset(ByteBuffer batch) {
        if (read(batch, 0) == null) return OptionalLong.of(BatchHeader.lastOffset(batch, 0) + 1);
        ByteBuffer value = field(afterKey(batch));
        return value.limit() == VALUE_BYTES + Long.BYTES
                ? OptionalLong.of(value.getLong(VALUE_BYTES))
                : OptionalLong.empty();
    }

    /// Notes that no record of the marker's transaction is left in a log that is compacted below `endOffset`. The
    /// offset follows the marker's value, where no client or older release looks. The CRC is not set.
    public static ByteBuffer withCompactedEndOffset(ByteBuffer batch, long endOffset) {
        if (read(batch, 0) == null) return batch;
        ByteBuffer record = afterKey(batch);
        ByteBuffer beforeValue = record.duplicate().flip();
        ByteUtils.readVarint(beforeValue);
        ByteBuffer value = field(record).limit(VALUE_BYTES);
        int length = beforeValue.remaining() + 1 + VALUE_BYTES + Long.BYTES + record.remaining();
        ByteBuffer noted = ByteBuffer.allocate(BatchHeader.SIZE + ByteUtils.sizeOfVarint(length) + length);
        ByteUtils.writeVarint(length, noted.put(batch.slice(0, BatchHeader.SIZE)));
        ByteUtils.writeVarint(VALUE_BYTES + Long.BYTES, noted.put(beforeValue));
        noted.put(value).putLong(endOffset).put(record).flip();
        BatchHeader.describe(noted, 0, noted.limit(), CompressionType.NONE.id);
        return noted;
    }

    private static ByteBuffer afterKey(ByteBuffer batch) {
        ByteBuffer record = atKey(batch, 0);
        field(record);
        return record;
    }

    private static ByteBuffer atKey(ByteBuffer buffer, int at) {
        ByteBuffer record =
                buffer.slice(at + BatchHeader.SIZE, (int) BatchHeader.sizeBytes(buffer, at) - BatchHeader.SIZE);
        ByteUtils.readVarint(record);
        record.get();
        ByteUtils.readVarlong(record);
        ByteUtils.readVarint(record);
        return record;
    }

    /// Whether the batch at `at` looks like a marker. If so, its header alone is not enough to interpret it.
    public static boolean isAt(ByteBuffer buffer, int at) {
        return BatchHeader.isControl(buffer, at)
                && BatchHeader.hasProducerId(buffer, at)
                && BatchHeader.sizeBytes(buffer, at) <= MAX_BYTES;
    }

    /// Parses the marker at `at`. Returns null for any other batch, for a marker that compaction has emptied, and
    /// for a corrupt one. It does not throw, because a log with a corrupt marker must still open.
    public static @Nullable Written read(ByteBuffer buffer, int at) {
        if (!isIntact(buffer, at) || BatchHeader.recordCount(buffer, at) == 0) return null;
        ByteBuffer record = atKey(buffer, at);
        ByteBuffer key = field(record);
        ByteBuffer value = field(record);
        short type = key.getShort(Short.BYTES);
        boolean aborts = type == ControlRecordType.ABORT.type();
        if (!aborts && type != ControlRecordType.COMMIT.type()) return null;
        EndMarker marker = new EndMarker(
                BatchHeader.producerId(buffer, at),
                BatchHeader.producerEpoch(buffer, at),
                value.getInt(Short.BYTES),
                aborts);
        return new Written(marker, BatchHeader.baseOffset(buffer, at), began(record));
    }

    /// Whether the batch at `at` is a marker whose record compaction has removed. Its header was kept because it
    /// has the producer's latest epoch.
    public static boolean isEmptied(ByteBuffer buffer, int at) {
        return isIntact(buffer, at) && BatchHeader.recordCount(buffer, at) == 0;
    }

    private static boolean isIntact(ByteBuffer buffer, int at) {
        return isAt(buffer, at) && BatchHeader.hasValidCrc(buffer, at);
    }

    private static @Nullable Began began(ByteBuffer record) {
        if (ByteUtils.readVarint(record) == 0) return null;
        field(record);
        ByteBuffer value = field(record);
        return new Began(value.getLong(0), value.getLong(Long.BYTES));
    }

    private static ByteBuffer field(ByteBuffer record) {
        int length = ByteUtils.readVarint(record);
        ByteBuffer field = record.slice(record.position(), length);
        record.position(record.position() + length);
        return field;
    }
}
