package io.chronik.log.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordReader.UnreadableBatchException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecordReaderTest {
    private static final List<ByteBuffer> WANTED = List.of(buffer("wanted"));
    private static final Caps CAPS = new Caps(Integer.MAX_VALUE, 1 << 20, 1 << 20);

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void keysValuesAndTheLastWantedHeaderAreRead(CompressionType type) throws UnreadableBatchException {
        String large = "0123456789".repeat(5_000);
        Header[] headers = {header("wanted", "first"), header("wanted", "last"), header("wantedX", "other")};
        ByteBuffer batch = batch(
                type,
                new SimpleRecord(1, bytes("key"), bytes(large), headers),
                new SimpleRecord(2, (byte[]) null, bytes("")));

        try (RecordReader reader = RecordReader.over(batch, CAPS, 1 << 20, WANTED)) {
            reader.next();
            assertThat(reader.key().bytes()).isEqualTo(buffer("key"));
            assertThat(reader.value().bytes()).isEqualTo(buffer(large));
            assertThat(reader.value().isTruncated()).isFalse();
            assertThat(reader.header(0).bytes()).isEqualTo(buffer("last"));
            reader.next();
            assertThat(reader.key().bytes()).isNull();
            assertThat(reader.value().bytes()).isEqualTo(buffer(""));
            assertThat(reader.header(0).bytes()).isNull();
        }
    }

    @Test
    void onlyTheStartOfALargeCompressedFieldIsKept() throws UnreadableBatchException {
        ByteBuffer batch = batch(CompressionType.GZIP, new SimpleRecord(bytes("0123456789".repeat(100))));

        try (RecordReader reader = RecordReader.over(batch, CAPS, 10, WANTED)) {
            reader.next();

            assertThat(reader.value().bytes()).isEqualTo(buffer("0123456789"));
            assertThat(reader.value().isTruncated()).isTrue();
        }
    }

    @Test
    void decompressionEndsAtTheCap() {
        ByteBuffer batch = batch(CompressionType.ZSTD, new SimpleRecord(new byte[2 << 20]));

        assertThatThrownBy(() -> readAll(batch))
                .isInstanceOf(UnreadableBatchException.class)
                .hasMessageContaining("more than 1048576 bytes");
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aCorruptBatchIsReadOrReportedAsUnreadable(CompressionType type) {
        Random random = new Random(33);
        Header[] headers = {header("wanted", "value"), header("other", "value")};
        SimpleRecord record = new SimpleRecord(1, bytes("key"), bytes("value"), headers);
        int unreadable = 0;
        for (int i = 0; i < 200 * Integer.getInteger("test.scale", 1); i++) {
            ByteBuffer batch = batch(type, record, record);
            int at = batch.position() + random.nextInt(BatchHeader.SIZE, batch.remaining());
            batch.put(at, (byte) random.nextInt());
            try {
                readAll(batch);
            } catch (UnreadableBatchException expected) {
                unreadable++;
            }
        }
        assertThat(unreadable).isPositive();
    }

    private static void readAll(ByteBuffer batch) throws UnreadableBatchException {
        try (RecordReader reader = RecordReader.over(batch, CAPS, 100, WANTED)) {
            for (int i = 0; i < BatchHeader.recordCount(batch, batch.position()); i++) reader.next();
        }
    }

    /// The batch does not start at index 0, as in a request.
    private static ByteBuffer batch(CompressionType type, SimpleRecord... records) {
        ByteBuffer batch =
                MemoryRecords.withRecords(Compression.of(type).build(), records).buffer();
        return ByteBuffer.allocate(3 + batch.remaining()).position(3).put(batch).position(3);
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, bytes(value));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(bytes(text));
    }
}
