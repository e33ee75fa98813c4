package io.chronik.log.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchValidator.Verdict;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.MessageSettings;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchValidatorTest {
    private static final long NOW_MS = 5_000;

    private static Verdict validate(ByteBuffer records) {
        return BatchValidator.validate(records, LogSettings.defaults(), NOW_MS);
    }

    private static Errors error(ByteBuffer records) {
        return error(records, LogSettings.defaults());
    }

    private static Errors error(ByteBuffer records, LogSettings settings) {
        return switch (BatchValidator.validate(records, settings, NOW_MS)) {
            case Verdict.Accepted accepted -> Errors.NONE;
            case Verdict.Invalid(AppendResult.Rejected answer) -> answer.error();
        };
    }

    private static ByteBuffer good() {
        return Batches.of(1000, "one", "two", "three").buffer();
    }

    /// With the checksum of what it holds now.
    private static ByteBuffer sealed(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.slice(21, batch.limit() - 21));
        return batch.putInt(17, (int) crc.getValue());
    }

    private static Compression compression(CompressionType type) {
        return Compression.of(type).build();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void acceptsEveryCompression(CompressionType type) {
        // Given
        SimpleRecord[] records = new SimpleRecord[500];
        for (int i = 0; i < records.length; i++) records[i] = Batches.record(1000 + i, "key" + i, "value".repeat(i));

        // When
        Errors error =
                error(MemoryRecords.withRecords(compression(type), records).buffer());

        // Then
        assertThat(error).isEqualTo(Errors.NONE);
    }

    @Test
    void rejectsEveryTruncation() {
        ByteBuffer good = good();
        for (int size = 0; size < good.limit(); size++) {
            assertThat(error(good().limit(size)))
                    .as("size %d", size)
                    .isIn(Errors.INVALID_RECORD, Errors.CORRUPT_MESSAGE);
        }
    }

    @Test
    void rejectsEveryFlippedBitOfWhatTheChecksumCovers() {
        ByteBuffer good = good();
        for (int at = 8; at < good.limit(); at++) {
            if (at >= 12 && at < 16) continue;
            ByteBuffer flipped = good();
            flipped.put(at, (byte) (flipped.get(at) ^ 1));
            assertThat(error(flipped)).as("byte %d", at).isIn(Errors.INVALID_RECORD, Errors.CORRUPT_MESSAGE);
        }
    }

    @Test
    void survivesEveryMutationThatHasTheRightChecksum() {
        ByteBuffer good = good();
        for (int at = 21; at < good.limit(); at++) {
            for (int bits = 1; bits < 256; bits++) {
                ByteBuffer mutated = good();
                mutated.put(at, (byte) (mutated.get(at) ^ bits));
                assertThat(error(sealed(mutated))).isNotEqualTo(Errors.UNKNOWN_SERVER_ERROR);
            }
        }
    }

    @Test
    void answersAsKafkaDoes() {
        ByteBuffer two =
                ByteBuffer.allocate(2 * good().limit()).put(good()).put(good()).flip();
        ByteBuffer trailing = ByteBuffer.allocate(good().limit() + 1)
                .put(good())
                .put((byte) 0)
                .flip();
        ByteBuffer small = good().putInt(8, 5);
        ByteBuffer offset = good().putLong(0, 1);
        MemoryRecords old =
                MemoryRecords.withRecords(RecordBatch.MAGIC_VALUE_V1, Compression.NONE, Batches.record(1, "k", "v"));
        MemoryRecords control = MemoryRecords.withEndTransactionMarker(
                9, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0));

        assertThat(error(two)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(trailing)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(small)).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(error(offset)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(old.buffer())).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(good().put(16, (byte) 3))).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(error(control.buffer())).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(good().putShort(21, (short) 0x10)))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(good().putInt(57, 2)))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(good().putInt(57, 4).putInt(23, 3)))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(Batches.idempotent(9, 0, 0, "a").buffer().putInt(53, -1))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(Batches.idempotent(9, 0, 0, "a").buffer().putShort(51, (short) -2))))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void namesTheRecordsWhoseTimestampsAreOutOfRange() {
        // Given
        long future = NOW_MS + 2 * 60 * 60 * 1000;
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE, Batches.record(1000, "k", "v"), Batches.record(future, "k", "v"));

        // When
        Verdict verdict = validate(records.buffer());

        // Then
        AppendResult.Rejected answer = ((Verdict.Invalid) verdict).rejection();
        assertThat(answer.error()).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(answer.recordErrors())
                .extracting(AppendResult.RecordError::batchIndex)
                .containsExactly(1);
    }

    @Test
    void wantsKeysOnACompactedTopic() {
        MemoryRecords records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1000, null, new byte[] {1}));

        assertThat(error(records.buffer(), TestSettings.compacted(1 << 20))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(records.buffer())).isEqualTo(Errors.NONE);
    }

    /// What the wire carries counts for max.message.bytes, whatever it unfolds to.
    @ParameterizedTest
    @EnumSource(value = CompressionType.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    void takesALargeRecordThatIsSmallWhenCompressed(CompressionType type) {
        SimpleRecord[] many = new SimpleRecord[70];
        for (int i = 0; i < many.length; i++) many[i] = new SimpleRecord(1000, null, new byte[200_000]);

        assertThat(error(OddBatch.at(1).record(null, new byte[20_000_000]).build(type)))
                .isEqualTo(Errors.NONE);
        assertThat(error(MemoryRecords.withRecords(compression(type), many).buffer()))
                .isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource(value = CompressionType.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void namesTheRecordThatUnfoldsToMoreThanTheTopicAllows(CompressionType type) {
        // Given
        LogSettings settings = LogSettings.defaults()
                .withMessage(
                        new MessageSettings(1_000_000, 10_000, TimestampType.CREATE_TIME, Long.MAX_VALUE, 0, false));
        ByteBuffer sent = OddBatch.at(1)
                .record(null, new byte[9_000])
                .record(null, new byte[11_000])
                .build(type);

        // When
        Verdict verdict = BatchValidator.validate(sent, settings, NOW_MS);

        // Then
        AppendResult.Rejected answer = ((Verdict.Invalid) verdict).rejection();
        assertThat(answer.error()).isEqualTo(Errors.INVALID_RECORD);
        assertThat(answer.message()).contains("max.decompressed.message.bytes", "record 1");
        assertThat(answer.recordErrors())
                .extracting(AppendResult.RecordError::batchIndex)
                .containsExactly(1);
    }

    /// Written again it would be 20 MB: no more than max.message.bytes of it are ever in memory.
    @Test
    void rejectsWhatTheTopicsCompressionMakesTooLarge() {
        ByteBuffer sent = OddBatch.at(1).record(null, new byte[20_000_000]).build(CompressionType.ZSTD);

        assertThat(error(sent, TestSettings.compression("uncompressed"))).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(error(sent, TestSettings.compression("gzip"))).isEqualTo(Errors.NONE);
    }

    @Test
    void neverTrustsASizeThatSnappyDeclares() {
        // Given
        ByteBuffer batch = MemoryRecords.withRecords(compression(CompressionType.SNAPPY), Batches.record(1, "k", "v"))
                .buffer();
        int blockAt = BatchHeader.SIZE + 16;
        ByteBuffer hugeChunk = MemoryRecords.withRecords(
                        compression(CompressionType.SNAPPY), Batches.record(1, "k", "v"))
                .buffer()
                .putInt(blockAt, Integer.MAX_VALUE);

        // When
        batch.put(blockAt + 4, (byte) 0xff).put(blockAt + 5, (byte) 0xff).put(blockAt + 6, (byte) 0x7f);

        // Then
        assertThat(error(sealed(batch))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(sealed(hugeChunk))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void stampsTheTimeOfTheLogWhenTheTopicWantsIt() {
        // Given
        ByteBuffer batch = good();
        LogSettings settings = TestSettings.logAppendTime("producer");

        // When
        Verdict verdict = BatchValidator.validate(batch, settings, NOW_MS);

        // Then
        assertThat(((Verdict.Accepted) verdict).logAppendTimeMs()).isEqualTo(NOW_MS);
        RecordBatch stamped =
                MemoryRecords.readableRecords(batch).batches().iterator().next();
        assertThat(stamped.isValid()).isTrue();
        assertThat(stamped.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
        assertThat(stamped.maxTimestamp()).isEqualTo(NOW_MS);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void recompressesAsTheTopicWants(CompressionType type) {
        // Given
        LogSettings settings = TestSettings.logAppendTime(type == CompressionType.NONE ? "uncompressed" : type.name);
        ByteBuffer sent = MemoryRecords.withIdempotentRecords(
                        compression(type == CompressionType.GZIP ? CompressionType.ZSTD : CompressionType.GZIP),
                        9,
                        (short) 2,
                        7,
                        Batches.record(1000, "k", "one"),
                        Batches.record(1001, "k", "two"))
                .buffer();

        // When
        Verdict verdict = BatchValidator.validate(sent, settings, NOW_MS);

        // Then
        ByteBuffer batch = ((Verdict.Accepted) verdict).batch();
        RecordBatch written =
                MemoryRecords.readableRecords(batch).batches().iterator().next();
        assertThat(written.compressionType()).isEqualTo(type);
        assertThat(written.baseSequence()).isEqualTo(7);
        assertThat(written.producerEpoch()).isEqualTo((short) 2);
        assertThat(Batches.values(batch)).containsExactly("0=one", "1=two");
    }
}
