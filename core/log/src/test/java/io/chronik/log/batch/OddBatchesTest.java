package io.chronik.log.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchValidator.Verdict;
import io.chronik.log.config.LogSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Batches that no honest client sends, in every codec on topics of every codec.
class OddBatchesTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final byte[] VALUE = "value".getBytes(UTF_8);
    private static final byte[] EMPTY = {};
    private static final List<String> TARGETS = List.of("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd");

    private static AppendResult.Rejected refusal(ByteBuffer batch, LogSettings settings) {
        return switch (BatchValidator.validate(batch, settings, NOW_MS)) {
            case Verdict.Accepted _ -> new AppendResult.Rejected(Errors.NONE, "");
            case Verdict.Invalid(AppendResult.Rejected answer) -> answer;
        };
    }

    private static Errors error(ByteBuffer batch, LogSettings settings) {
        return refusal(batch, settings).error();
    }

    /// As Kafka, which takes them where it keeps the batch as it came, and fails where it writes it again.
    @ParameterizedTest
    @ValueSource(longs = {-2, -5, -NOW_MS, -(1L << 62)})
    void aTimeBefore1970IsAnErrorOfItsRecordWhereTheBatchIsRewritten(long timestamp) {
        for (CompressionType source : CompressionType.values()) {
            for (String target : TARGETS) {
                ByteBuffer sent = OddBatch.at(0)
                        .record(KEY, VALUE)
                        .record(0, timestamp, 1, KEY, VALUE)
                        .build(source);
                boolean kept = target.equals("producer")
                        || target.equals(source == CompressionType.NONE ? "uncompressed" : source.name);

                AppendResult.Rejected answer = refusal(sent, TestSettings.compression(target));

                assertThat(answer.error())
                        .as("%s to %s", source, target)
                        .isEqualTo(kept ? Errors.NONE : Errors.INVALID_TIMESTAMP);
                assertThat(answer.recordErrors())
                        .extracting(AppendResult.RecordError::batchIndex)
                        .isEqualTo(kept ? List.of() : List.of(1));
            }
        }
    }

    @Test
    void aTimeThatIsNoTimeIsRejectedUnlessTheLogStampsItsOwn() {
        LogSettings ownTime = TestSettings.logAppendTime("producer");
        long[][] baseAndDelta = {
            {Long.MIN_VALUE, 0},
            {Long.MIN_VALUE + 1, 0},
            {Long.MAX_VALUE, 0},
            {Long.MAX_VALUE, 1},
            {Long.MIN_VALUE, -1},
            {NOW_MS, Long.MAX_VALUE},
            {NOW_MS, Long.MIN_VALUE}
        };
        for (long[] each : baseAndDelta) {
            OddBatch batch = OddBatch.at(each[0]).record(0, each[1], 0, KEY, VALUE);

            assertThat(error(batch.build(CompressionType.LZ4), LogSettings.defaults()))
                    .as("%d + %d", each[0], each[1])
                    .isEqualTo(Errors.INVALID_TIMESTAMP);
            assertThat(error(batch.build(CompressionType.LZ4), ownTime)).isEqualTo(Errors.NONE);
        }
    }

    /// Kafka takes the flag off on a topic of CreateTime, and rejects it on the other kind.
    @Test
    void whatAProducerSaysAboutLogAppendTimeDoesNotCount() {
        // Given
        ByteBuffer sent = OddBatch.at(NOW_MS).record(KEY, VALUE).attributes(8).build(CompressionType.NONE);

        // When
        Errors where = error(sent.duplicate(), TestSettings.logAppendTime("producer"));
        Errors here = error(sent, LogSettings.defaults());

        // Then
        assertThat(where).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(here).isEqualTo(Errors.NONE);
        assertThat(BatchHeader.isLogAppendTime(sent, 0)).isFalse();
        assertThat(BatchHeader.hasValidCrc(sent, 0)).isTrue();
    }

    private static Map<String, OddBatch> odd() {
        Map<String, OddBatch> odd = new LinkedHashMap<>();
        odd.put("null key and value", OddBatch.at(NOW_MS).record(null, null));
        odd.put("empty key and value", OddBatch.at(NOW_MS).record(EMPTY, EMPTY));
        odd.put("no timestamp", OddBatch.at(-1).record(KEY, VALUE));
        odd.put("record attributes", OddBatch.at(NOW_MS).record(255, 0, 0, KEY, VALUE));
        odd.put("empty header", OddBatch.at(NOW_MS).record(0, 0, 0, KEY, VALUE, EMPTY, EMPTY));
        odd.put("header without a value", OddBatch.at(NOW_MS).record(0, 0, 0, KEY, VALUE, KEY, OddBatch.NULL));
        odd.put("header that is no text", OddBatch.at(NOW_MS).record(0, 0, 0, KEY, VALUE, new byte[] {-1, -2}, VALUE));
        odd.put("unknown attributes", OddBatch.at(NOW_MS).record(KEY, VALUE).attributes(0x4080));
        odd.put("a delete horizon", OddBatch.at(5).record(KEY, VALUE).attributes(64));
        odd.put(
                "sequences that wrap",
                OddBatch.at(NOW_MS)
                        .record(KEY, VALUE)
                        .record(KEY, VALUE)
                        .producer(Long.MAX_VALUE, Short.MAX_VALUE, Integer.MAX_VALUE));
        odd.put(
                "a sequence without a producer",
                OddBatch.at(NOW_MS).record(KEY, VALUE).producer(-2, 3, 4));
        return odd;
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void whatIsTakenCanBeReadByAClientWhateverTheTopicsCompression(CompressionType source) {
        odd().forEach((what, sent) -> {
            List<String> expected = read(sent.build(source));
            for (String target : TARGETS) {
                Verdict verdict = BatchValidator.validate(sent.build(source), TestSettings.compression(target), NOW_MS);
                assertThat(verdict).as(what).isInstanceOf(Verdict.Accepted.class);
                assertThat(read(((Verdict.Accepted) verdict).batch()))
                        .as("%s to %s", what, target)
                        .isEqualTo(expected);
            }
        });
    }

    private static List<String> read(ByteBuffer bytes) {
        MutableRecordBatch batch =
                MemoryRecords.readableRecords(bytes).batches().iterator().next();
        batch.ensureValid();
        List<String> records = new ArrayList<>();
        records.add(batch.producerId() + " " + batch.producerEpoch() + " " + batch.baseSequence());
        for (Record record : batch) {
            records.add(record.offset() + " " + record.timestamp() + " " + text(record.key()) + " "
                    + text(record.value()) + " " + record.headers().length);
        }
        return records;
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? "null" : "'" + UTF_8.decode(bytes) + "'";
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void whatIsNoRecordIsNamed(CompressionType source) {
        for (String target : TARGETS) {
            LogSettings settings = TestSettings.compression(target);
            List<OddBatch> second = List.of(
                    OddBatch.at(1).record(KEY, VALUE).record(0, 0, 2, KEY, VALUE),
                    OddBatch.at(1).record(KEY, VALUE).record(0, 0, 0, KEY, VALUE),
                    OddBatch.at(1).record(KEY, VALUE).record(0, 0, 1, KEY, VALUE, OddBatch.NULL, VALUE),
                    OddBatch.at(1).record(KEY, VALUE).bytes(40, 0, 0),
                    OddBatch.at(1).record(KEY, VALUE).bytes(1),
                    OddBatch.at(1).record(KEY, VALUE).bytes(0xfe, 0xff, 0xff, 0xff, 15),
                    OddBatch.at(1).record(KEY, VALUE).bytes());
            for (OddBatch each : second) {
                AppendResult.Rejected answer = refusal(each.build(source), settings);
                assertThat(answer.error()).isEqualTo(Errors.INVALID_RECORD);
                assertThat(answer.recordErrors())
                        .extracting(AppendResult.RecordError::batchIndex)
                        .containsExactly(1);
            }
        }
    }

    @Test
    void whatIsNotCompressedAsItSaysIsRejected() {
        for (int codec = 1; codec < 8; codec++) {
            ByteBuffer sent =
                    OddBatch.at(1).record(KEY, VALUE).attributes(codec).build(CompressionType.NONE);
            for (String target : TARGETS) {
                assertThat(error(sent.duplicate(), TestSettings.compression(target)))
                        .as("codec %d", codec)
                        .isEqualTo(Errors.INVALID_RECORD);
            }
        }
    }
}
