package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Reads and patches the header of a v2 record batch in place, without objects.
///
///     baseOffset int64 | batchLength int32 | partitionLeaderEpoch int32 | magic int8 | crc int32 | attributes int16
///     | lastOffsetDelta int32 | baseTimestamp int64 | maxTimestamp int64 | producerId int64 | producerEpoch int16
///     | baseSequence int32 | recordCount int32 | records
///
/// batchLength counts everything after itself. crc is the CRC-32C of everything from `attributes` to the end, so
/// base offset and leader epoch can be assigned without touching it.
public final class BatchHeader {
    static final byte CURRENT_MAGIC = RecordBatch.MAGIC_VALUE_V2;
    public static final int SIZE = 61;

    /// Bytes before the part that batchLength counts.
    static final int LENGTH_END = 12;

    public static final int MAGIC_AT = 16;
    private static final int LENGTH_AT = 8;
    private static final int LEADER_EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int PRODUCER_ID_AT = 43;
    private static final int PRODUCER_EPOCH_AT = 51;
    private static final int BASE_SEQUENCE_AT = 53;
    private static final int RECORD_COUNT_AT = 57;

    private static final int COMPRESSION_MASK = 0x07;
    private static final int LOG_APPEND_TIME_FLAG = 0x08;
    private static final int TRANSACTIONAL_FLAG = 0x10;
    private static final int CONTROL_FLAG = 0x20;
    private static final int DELETE_HORIZON_FLAG = 0x40;

    private BatchHeader() {}

    public static long baseOffset(ByteBuffer buffer, int at) {
        return buffer.getLong(at);
    }

    /// Bytes of the whole batch; a long because a damaged length can be anything.
    public static long sizeBytes(ByteBuffer buffer, int at) {
        return (long) LENGTH_END + buffer.getInt(at + LENGTH_AT);
    }

    public static int leaderEpoch(ByteBuffer buffer, int at) {
        return buffer.getInt(at + LEADER_EPOCH_AT);
    }

    static byte magic(ByteBuffer buffer, int at) {
        return buffer.get(at + MAGIC_AT);
    }

    static int compressionId(ByteBuffer buffer, int at) {
        return attributes(buffer, at) & COMPRESSION_MASK;
    }

    public static boolean isLogAppendTime(ByteBuffer buffer, int at) {
        return (attributes(buffer, at) & LOG_APPEND_TIME_FLAG) != 0;
    }

    public static boolean isTransactional(ByteBuffer buffer, int at) {
        return (attributes(buffer, at) & TRANSACTIONAL_FLAG) != 0;
    }

    public static boolean isControl(ByteBuffer buffer, int at) {
        return (attributes(buffer, at) & CONTROL_FLAG) != 0;
    }

    public static boolean hasDeleteHorizon(ByteBuffer buffer, int at) {
        return (attributes(buffer, at) & DELETE_HORIZON_FLAG) != 0;
    }

    static int lastOffsetDelta(ByteBuffer buffer, int at) {
        return buffer.getInt(at + LAST_OFFSET_DELTA_AT);
    }

    public static long lastOffset(ByteBuffer buffer, int at) {
        return baseOffset(buffer, at) + lastOffsetDelta(buffer, at);
    }

    public static long baseTimestamp(ByteBuffer buffer, int at) {
        return buffer.getLong(at + BASE_TIMESTAMP_AT);
    }

    public static long maxTimestamp(ByteBuffer buffer, int at) {
        return buffer.getLong(at + MAX_TIMESTAMP_AT);
    }

    public static long producerId(ByteBuffer buffer, int at) {
        return buffer.getLong(at + PRODUCER_ID_AT);
    }

    public static boolean hasProducerId(ByteBuffer buffer, int at) {
        return producerId(buffer, at) > RecordBatch.NO_PRODUCER_ID;
    }

    public static short producerEpoch(ByteBuffer buffer, int at) {
        return buffer.getShort(at + PRODUCER_EPOCH_AT);
    }

    public static int baseSequence(ByteBuffer buffer, int at) {
        return buffer.getInt(at + BASE_SEQUENCE_AT);
    }

    /// Sequences wrap from 2^31 - 1 to 0.
    public static int lastSequence(ByteBuffer buffer, int at) {
        return sequenceAfter(baseSequence(buffer, at), lastOffsetDelta(buffer, at));
    }

    public static int sequenceAfter(int sequence, int increment) {
        return (int) (((long) sequence + increment) & Integer.MAX_VALUE);
    }

    public static int recordCount(ByteBuffer buffer, int at) {
        return buffer.getInt(at + RECORD_COUNT_AT);
    }

    /// Whether the stored checksum is that of the bytes. The whole batch must lie inside the buffer's limit.
    public static boolean hasValidCrc(ByteBuffer buffer, int at) {
        return buffer.getInt(at + CRC_AT) == computeCrc(buffer, at);
    }

    /// Whether the header alone can be that of a batch: a length that holds a header, magic 2, a range of offsets.
    public static boolean isPlausible(ByteBuffer buffer, int at) {
        return sizeBytes(buffer, at) >= SIZE
                && magic(buffer, at) == CURRENT_MAGIC
                && baseOffset(buffer, at) >= 0
                && lastOffsetDelta(buffer, at) >= 0
                && leaderEpoch(buffer, at) >= RecordBatch.NO_PARTITION_LEADER_EPOCH;
    }

    /// Whether a header that can be one is at `at`, with all of its batch before the limit.
    public static boolean isWhole(ByteBuffer batches, int at) {
        int left = batches.limit() - at;
        return left >= SIZE && isPlausible(batches, at) && sizeBytes(batches, at) <= left;
    }

    /// Where the last of some whole batches begins.
    public static int lastBatch(ByteBuffer batches) {
        int at = batches.position();
        while (at + sizeBytes(batches, at) < batches.limit()) at += (int) sizeBytes(batches, at);
        return at;
    }

    /// Places some whole batches in the log, from `baseOffset` on. Their checksums stay valid.
    public static void assign(ByteBuffer batches, long baseOffset, int leaderEpoch) {
        long offset = baseOffset;
        for (int at = batches.position(); at < batches.limit(); at += (int) sizeBytes(batches, at)) {
            batches.putLong(at, offset);
            batches.putInt(at + LEADER_EPOCH_AT, leaderEpoch);
            offset = lastOffset(batches, at) + 1;
        }
    }

    /// Sets what the leader decides about time, and the checksum with it.
    public static void stamp(ByteBuffer buffer, int at, boolean logAppendTime, long maxTimestamp) {
        int attributes = attributes(buffer, at) & ~LOG_APPEND_TIME_FLAG;
        buffer.putShort(at + ATTRIBUTES_AT, (short) (logAppendTime ? attributes | LOG_APPEND_TIME_FLAG : attributes));
        buffer.putLong(at + MAX_TIMESTAMP_AT, maxTimestamp);
        buffer.putInt(at + CRC_AT, computeCrc(buffer, at));
    }

    /// Says how long the batch is now and how its records are compressed. The checksum is that of before.
    static void describe(ByteBuffer buffer, int at, int sizeBytes, int compressionId) {
        buffer.putInt(at + LENGTH_AT, sizeBytes - LENGTH_END);
        buffer.putShort(at + ATTRIBUTES_AT, (short) ((attributes(buffer, at) & ~COMPRESSION_MASK) | compressionId));
    }

    /// So many records are left in it; their offsets stay, and so does the last one of the batch.
    static void setRecordCount(ByteBuffer buffer, int at, int count) {
        buffer.putInt(at + RECORD_COUNT_AT, count);
    }

    /// When its tombstones may go (KIP-534). It stands in the place of the base timestamp, and timestamps count from
    /// it.
    public static void setDeleteHorizon(ByteBuffer buffer, int at, long deleteHorizonMs) {
        buffer.putShort(at + ATTRIBUTES_AT, (short) (attributes(buffer, at) | DELETE_HORIZON_FLAG));
        buffer.putLong(at + BASE_TIMESTAMP_AT, deleteHorizonMs);
    }

    private static short attributes(ByteBuffer buffer, int at) {
        return buffer.getShort(at + ATTRIBUTES_AT);
    }

    private static int computeCrc(ByteBuffer buffer, int at) {
        int end = Math.toIntExact(at + sizeBytes(buffer, at));
        return checksum(buffer, at + ATTRIBUTES_AT, end);
    }

    /// CRC-32C of [from, to).
    public static int checksum(ByteBuffer buffer, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(from, to - from));
        return (int) crc.getValue();
    }
}
