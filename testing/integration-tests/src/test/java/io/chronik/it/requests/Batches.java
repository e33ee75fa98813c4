package io.chronik.it.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Small batches as a producer sends them, in every codec, some of an idempotent producer.
final class Batches {
    static final List<Compression> CODECS = List.of(
            Compression.NONE,
            Compression.gzip().build(),
            Compression.snappy().build(),
            Compression.lz4().build(),
            Compression.zstd().build());

    private Batches() {}

    static byte[] good(RequestRandom dice, Conversation conversation, int topic, int partition) {
        SimpleRecord[] records = records(dice, 1 + dice.below(3));
        boolean idempotent = conversation.producerId >= 0 && dice.below(3) == 0;
        int sequence = idempotent ? conversation.nextSequence(topic, partition, records.length) : -1;
        return bytes(MemoryRecords.withRecords(
                RecordBatch.MAGIC_VALUE_V2,
                0,
                codec(dice),
                TimestampType.CREATE_TIME,
                idempotent ? conversation.producerId : -1,
                idempotent ? conversation.producerEpoch : -1,
                sequence,
                -1,
                false,
                records));
    }

    static SimpleRecord[] records(RequestRandom dice, int count) {
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) {
            byte[] key = ("k" + dice.below(10)).getBytes(UTF_8);
            records[i] = new SimpleRecord(System.currentTimeMillis(), key, new byte[dice.below(100)]);
        }
        return records;
    }

    static Compression codec(RequestRandom dice) {
        return dice.below(2) == 0 ? Compression.NONE : dice.one(CODECS);
    }

    static byte[] bytes(MemoryRecords records) {
        byte[] array = records.buffer().array();
        int start = records.buffer().arrayOffset();
        return Arrays.copyOfRange(array, start, start + records.sizeInBytes());
    }
}
