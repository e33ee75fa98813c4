package io.chronik.it.requests;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Record batches that a broken, old or hostile producer would send. Most have a checksum that fits, so that they are
/// looked at more closely.
///
/// baseOffset int64 @0 | batchLength int32 @8 | partitionLeaderEpoch int32 @12 | magic int8 @16 | crc int32 @17 |
/// attributes int16 @21 | lastOffsetDelta int32 @23 | baseTimestamp int64 @27 | maxTimestamp int64 @35 |
/// producerId int64 @43 | producerEpoch int16 @51 | baseSequence int32 @53 | recordCount int32 @57 | records @61
final class OddBatches {
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int RECORDS = 61;
    private static final long[] TIMES = {-5, -1, 0, 1, Long.MIN_VALUE, Long.MAX_VALUE, 4_000_000_000_000L};
    private static final int[] COUNTS = {-1, 0, 1, 2, 1_000_000, Integer.MIN_VALUE, Integer.MAX_VALUE};

    private OddBatches() {}

    static byte @Nullable [] of(RequestRandom dice) {
        byte[] batch = batch(dice, RecordBatch.MAGIC_VALUE_V2);
        ByteBuffer fields = ByteBuffer.wrap(batch);
        switch (dice.below(20)) {
            case 0 -> {
                return null;
            }
            case 1 -> {
                return new byte[0];
            }
            case 2 -> {
                return Arrays.copyOf(batch, dice.below(batch.length));
            }
            case 3 -> {
                return batch(dice, (byte) dice.below(2));
            }
            case 4 -> {
                return both(batch, batch(dice, RecordBatch.MAGIC_VALUE_V2));
            }
            case 5 -> {
                return new byte[dice.below(200)];
            }
            case 6 -> fields.put(dice.below(batch.length), (byte) dice.below(256));
            case 7 -> fields.putInt(8, (int) dice.number(-1, 0, 14, 49, batch.length, Integer.MAX_VALUE));
            case 8 -> fields.putLong(0, dice.number(-1L, 5L, Long.MAX_VALUE));
            case 9 -> fields.put(16, (byte) dice.number(-1, 0, 1, 3));
            default -> {
                changeChecked(fields, dice);
                CRC32C crc = new CRC32C();
                crc.update(batch, ATTRIBUTES, batch.length - ATTRIBUTES);
                fields.putInt(CRC, (int) crc.getValue());
            }
        }
        return batch;
    }

    /// What the checksum covers.
    private static void changeChecked(ByteBuffer fields, RequestRandom dice) {
        switch (dice.below(9)) {
            case 0 -> fields.putShort(ATTRIBUTES, (short) dice.below(8));
            case 1 -> fields.putShort(ATTRIBUTES, (short) (fields.getShort(ATTRIBUTES) | (8 << dice.below(13))));
            case 2 -> fields.putInt(23, COUNTS[dice.below(COUNTS.length)]);
            case 3 -> fields.putLong(27, TIMES[dice.below(TIMES.length)]);
            case 4 -> fields.putLong(35, TIMES[dice.below(TIMES.length)]);
            case 5 -> {
                long time = TIMES[dice.below(TIMES.length)];
                fields.putLong(27, time).putLong(35, time);
            }
            case 6 ->
                fields.putLong(43, dice.number(-2L, 0L, 5L, Long.MAX_VALUE))
                        .putShort(51, (short) dice.number(-1, 0, Short.MAX_VALUE))
                        .putInt(53, (int) dice.number(-1, 0, 7, Integer.MAX_VALUE));
            case 7 -> fields.putInt(57, COUNTS[dice.below(COUNTS.length)]);
            default -> fields.put(RECORDS + dice.below(fields.capacity() - RECORDS), (byte) dice.below(256));
        }
    }

    private static byte[] batch(RequestRandom dice, byte magic) {
        // Zstd came after the old formats.
        var codec = magic == RecordBatch.MAGIC_VALUE_V2 ? Batches.codec(dice) : Batches.CODECS.get(dice.below(4));
        return Batches.bytes(MemoryRecords.withRecords(magic, codec, Batches.records(dice, 1 + dice.below(3))));
    }

    private static byte[] both(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
