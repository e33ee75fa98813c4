package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// The end of a producer's transaction in one partition: a control batch of one record.
///
/// That of an abort also says where the transaction began, in a header of the record, which readers pass over. So
/// whoever has a segment has the index of the transactions that were aborted in it (ADR 0047).
public record EndMarker(long producerId, short producerEpoch, int coordinatorEpoch, boolean aborts) {
    private static final byte[] HEADER = "began".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_VALUE_BYTES = 2 * Long.BYTES;

    /// With its length before it.
    private static final int HEADER_BYTES = 1 + HEADER.length + 1 + HEADER_VALUE_BYTES;

    /// More than any has: what says to be one and is larger is damaged.
    private static final int MAX_BYTES = 256;

    /// What the marker of an abort says: no record below `firstOffset` is the transaction's, and none below
    /// `stableOffset` belongs to one that ended later.
    public record Began(long firstOffset, long stableOffset) {}

    /// One as it is in a log.
    public record Written(
            EndMarker marker, long offset, @Nullable Began began) {}

    /// Whether a producer can have this id and epoch.
    public boolean hasProducer() {
        return producerId >= 0 && producerEpoch >= 0;
    }

    /// What `records` hold, one control batch that ends a transaction.
    public static EndMarker of(MemoryRecords records) {
        ByteBuffer buffer = records.buffer();
        Written written = read(buffer, buffer.position());
        if (written == null) throw new IllegalArgumentException("not the end of a transaction");
        return written.marker;
    }

    public ByteBuffer batch(@Nullable Began began, long nowMs) {
        ControlRecordType type = aborts ? ControlRecordType.ABORT : ControlRecordType.COMMIT;
        ByteBuffer plain = MemoryRecords.withEndTransactionMarker(
                        nowMs, producerId, producerEpoch, new EndTransactionMarker(type, coordinatorEpoch))
                .buffer();
        return began == null ? plain : with(began, plain);
    }

    private static ByteBuffer with(Began began, ByteBuffer plain) {
        ByteBuffer record = plain.slice(BatchHeader.SIZE, plain.limit() - BatchHeader.SIZE);
        int bodyBytes = ByteUtils.readVarint(record) - 1; // The count of headers, which is 0, comes last.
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

    /// Whether all of the batch has to be there to know what it does.
    public static boolean isAt(ByteBuffer buffer, int at) {
        return BatchHeader.isControl(buffer, at)
                && BatchHeader.hasProducerId(buffer, at)
                && BatchHeader.sizeBytes(buffer, at) <= MAX_BYTES;
    }

    /// The one at `at`; null when something else is there, compaction has left its header alone, or it is damaged: a
    /// log has to be opened then, too.
    public static @Nullable Written read(ByteBuffer buffer, int at) {
        if (!isIntact(buffer, at) || BatchHeader.recordCount(buffer, at) == 0) return null;
        ByteBuffer record =
                buffer.slice(at + BatchHeader.SIZE, (int) BatchHeader.sizeBytes(buffer, at) - BatchHeader.SIZE);
        ByteUtils.readVarint(record);
        record.get();
        ByteUtils.readVarlong(record);
        ByteUtils.readVarint(record);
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

    /// Whether compaction has left the header of one at `at`, because it has the newest epoch of its producer.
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
