package io.chronik.admin.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class BatchPiecesTest {

    static IntStream seeds() {
        return IntStream.range(0, 20 * Integer.getInteger("test.scale", 1));
    }

    /// The sizes let records and their lengths end around the ends of pieces.
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void everyReaderSeesTheRecordsThatWereWritten(int seed) {
        // Given
        Random random = new Random(seed);
        SimpleRecord[] written = new SimpleRecord[1 + random.nextInt(8)];
        Arrays.setAll(written, i -> {
            byte[] value = new byte[Math.max(0, random.nextInt(3) * BatchPieces.PIECE_BYTES - random.nextInt(-8, 32))];
            Arrays.fill(value, (byte) i);
            return new SimpleRecord(value);
        });
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.of(CompressionType.forId(seed % 5)).build(), written);
        List<ByteBuffer> expected =
                Arrays.stream(written).map(SimpleRecord::value).toList();

        // When
        List<ByteBuffer> visited = new ArrayList<>();
        BatchDecoder.forEach(batch.firstBatch(), record -> visited.add(record.value()), _ -> {});
        List<ByteBuffer> iterated = new ArrayList<>();
        for (CommittedRecords cursor = cursor(batch, 0, written.length); cursor.next(); ) iterated.add(cursor.value());

        // Then
        assertThat(visited).isEqualTo(expected);
        assertThat(iterated).isEqualTo(expected);
    }

    @Test
    @Tag("slow")
    void aQueryReadsABatchOfAnySizeAndFailsOnlyAtARecordThatIsTooLarge() {
        // Given
        byte[] value = new byte[BatchDecoder.MAX_RECORD_BYTES];
        SimpleRecord[] written = new SimpleRecord[7];
        Arrays.setAll(written, i -> new SimpleRecord(i == 5 ? new byte[4 * value.length] : value));
        MemoryRecords batch = MemoryRecords.withRecords(Compression.lz4().build(), written);

        // Then
        assertThat(offsets(cursor(batch, 0, 5))).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(offsets(cursor(batch, 6, 7))).containsExactly(6L);
        assertThatThrownBy(() -> offsets(cursor(batch, 4, 7))).hasMessageContainingAll("record 5", "128 MiB");
    }

    @ParameterizedTest
    @CsvSource({"NONE, 1", "NONE, 3", "GZIP, 1", "GZIP, 3"})
    void everyReaderRejectsABatchWithAWrongRecordCount(CompressionType codec, int count) {
        // Given
        SimpleRecord record = new SimpleRecord(new byte[1]);
        MemoryRecords batch = MemoryRecords.withRecords(Compression.of(codec).build(), record, record);
        ByteBuffer bytes = batch.buffer().putInt(DefaultRecordBatch.RECORDS_COUNT_OFFSET, count);
        int checkedFrom = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate().position(checkedFrom));
        bytes.putInt(DefaultRecordBatch.CRC_OFFSET, (int) crc.getValue());

        // Then
        assertThatThrownBy(() -> BatchDecoder.forEach(batch.firstBatch(), _ -> true, _ -> {}))
                .isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> offsets(cursor(batch, 0, 2))).hasMessageContaining("cannot be decoded");
        assertThatThrownBy(() -> new MemoryLog(0).add(batch).search("absent", false, 10))
                .hasMessageContaining("cannot decode the batch at offset 0");
    }

    private static CommittedRecords cursor(MemoryRecords batch, long start, long end) {
        return new CommittedRecords(
                "t", new PartitionRange(0, start, end), new PartitionSource.Chunk(batch, List.of(), 0));
    }

    private static List<Long> offsets(CommittedRecords cursor) {
        List<Long> offsets = new ArrayList<>();
        while (cursor.next()) offsets.add(cursor.offset());
        return offsets;
    }
}
