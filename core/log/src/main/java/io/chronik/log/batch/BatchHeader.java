package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Reads and patches the header of a v2 record batch in place, without allocating.
///
///     baseOffset int64 | batchLength int32 | partitionLeaderEpoch int32 | magic int8 | crc int32 | attributes int16
///     | lastOffsetDelta int32 | baseTimestamp int64 | maxTimestamp int64 | producerId int64 | producerEpoch int16
///     | baseSequence int32 | recordCount int32 | records
///
/// batchLength counts everything after itself. crc is the CRC-32C of everything from `attributes` to the end, so
/// the base offset and the leader epoch can be assigned without recomputing it.
public final class BatchHeader {
    static final byte CURRENT_MAGIC = RecordBatch.MAGIC_VALUE_V2;
    public static final int SIZE = 61;

    /// Bytes before the part that batchLength counts.
    static final int LENGTH_END = 12;

    public static final int MAGIC_AT = 16;
    private static final int LENGTH_AT = 8;
    private static final int LEADER_EPOCH_AT = 12;
    public static final int CRC_AT = 17;
    public static final int ATTRIBUTES_AT = 21;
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

    /// The size of the whole batch. It is a long because a corrupt length field can hold any value.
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

    /// Whether `sequence` comes before `other`. Sequence numbers wrap, so the shorter distance decides.
    public static boolean precedes(int sequence, int other) {
        int distance = (other - sequence) & Integer.MAX_VALUE;
        return distance > 0 && distance <= Integer.MAX_VALUE / 2;
    }

    public static int recordCount(ByteBuffer buffer, int at) {
        return buffer.getInt(at + RECORD_COUNT_AT);
    }

    /// Whether the stored CRC matches the bytes. The whole batch must be within the buffer's limit.
    public static boolean hasValidCrc(ByteBuffer buffer, int at) {
        return buffer.getInt(at + CRC_AT) == computeCrc(buffer, at);
    }

    /// Checks what the header alone allows: a large enough length, magic 2, and valid offsets and leader epoch.
    public static boolean isPlausible(ByteBuffer buffer, int at) {
        return sizeBytes(buffer, at) >= SIZE
                && magic(buffer, at) == CURRENT_MAGIC
                && baseOffset(buffer, at) >= 0
                && lastOffsetDelta(buffer, at) >= 0
                && leaderEpoch(buffer, at) >= RecordBatch.NO_PARTITION_LEADER_EPOCH;
    }

    /// Whether there is a plausible header at `at` whose batch ends within the buffer's limit.
    public static boolean isWhole(ByteBuffer batches, int at) {
        int left = batches.limit() - at;
        return left >= SIZE && isPlausible(batches, at) && sizeBytes(batches, at) <= left;
    }

    /// The position of the last batch in a buffer of complete batches.
    public static int lastBatch(ByteBuffer batches) {
        int at = batches.position();
        while (at + sizeBytes(batches, at) < batches.limit()) at += (int) sizeBytes(batches, at);
        return at;
    }

    /// Assigns consecutive offsets from `baseOffset`, and the leader epoch, to complete batches. Their CRCs stay
    /// valid.
    public static void assign(ByteBuffer batches, long baseOffset, int leaderEpoch) {
        long offset = baseOffset;
        for (int at = batches.position(); at < batches.limit(); at += (int) sizeBytes(batches, at)) {
            batches.putLong(at, offset);
            batches.putInt(at + LEADER_EPOCH_AT, leaderEpoch);
            offset = lastOffset(batches, at) + 1;
        }
    }

    /// The CRC stays valid.
    public static void setLeaderEpoch(ByteBuffer buffer, int at, int leaderEpoch) {
        buffer.putInt(at + LEADER_EPOCH_AT, leaderEpoch);
    }

    /// Sets the producer id, and recomputes the CRC.
    public static void setProducerId(ByteBuffer buffer, int at, long producerId) {
        buffer.putLong(at + PRODUCER_ID_AT, producerId);
        buffer.putInt(at + CRC_AT, computeCrc(buffer, at));
    }

    /// Sets the timestamp type and the maximum timestamp, and recomputes the CRC.
    public static void stamp(ByteBuffer buffer, int at, boolean logAppendTime, long maxTimestamp) {
        int attributes = attributes(buffer, at) & ~LOG_APPEND_TIME_FLAG;
        buffer.putShort(at + ATTRIBUTES_AT, (short) (logAppendTime ? attributes | LOG_APPEND_TIME_FLAG : attributes));
        buffer.putLong(at + MAX_TIMESTAMP_AT, maxTimestamp);
        buffer.putInt(at + CRC_AT, computeCrc(buffer, at));
    }

    /// Sets the length and the compression type. Does not update the CRC.
    static void describe(ByteBuffer buffer, int at, int sizeBytes, int compressionId) {
        buffer.putInt(at + LENGTH_AT, sizeBytes - LENGTH_END);
        buffer.putShort(at + ATTRIBUTES_AT, (short) ((attributes(buffer, at) & ~COMPRESSION_MASK) | compressionId));
    }

    /// Sets the record count after compaction. The batch keeps its last offset.
    static void setRecordCount(ByteBuffer buffer, int at, int count) {
        buffer.putInt(at + RECORD_COUNT_AT, count);
    }

    /// Sets the time at which tombstones may be removed (KIP-534). It replaces the base timestamp, so the records'
    /// timestamp deltas must be relative to it.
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
