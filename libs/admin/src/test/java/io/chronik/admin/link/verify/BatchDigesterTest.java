package io.chronik.admin.link.verify;

import static io.chronik.admin.link.verify.RecordDigest.Visibility.ABORTED;
import static io.chronik.admin.link.verify.RecordDigest.Visibility.VISIBLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.record.PartitionSource;
import io.chronik.protocol.Failure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class BatchDigesterTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final int CRC_POSITION = 17;
    private static final SimpleRecord[] RECORDS = {
        new SimpleRecord(5, bytes("k"), bytes("v".repeat(20_000))),
        new SimpleRecord(6, bytes("k"), null),
        new SimpleRecord(7, null, bytes(""), new Header[] {new RecordHeader("h", bytes("1"))}),
        new SimpleRecord(7, null, bytes(""), new Header[] {new RecordHeader("h", bytes("2"))})
    };

    @Test
    void digestsDependOnTheRecordsAndNotOnTheCompression() {
        List<RecordDigest> plain = digest(MemoryRecords.withRecords(10, Compression.NONE, RECORDS));

        assertThat(digest(MemoryRecords.withRecords(10, Compression.gzip().build(), RECORDS)))
                .isEqualTo(plain);
        assertThat(plain).map(RecordDigest::offset).containsExactly(10L, 11L, 12L, 13L);
        assertThat(plain).map(RecordDigest::timestamp).containsExactly(5L, 6L, 7L, 7L);
        assertThat(plain).map(RecordDigest::isTombstone).containsExactly(false, true, false, false);
        assertThat(plain.get(0).differenceFrom(plain.get(1))).contains("the values differ");
        assertThat(plain.get(2).differenceFrom(plain.get(3))).contains("the headers differ");
    }

    @Test
    void anAbortCoversOnlyItsOwnTransaction() {
        ByteBuffer log = ByteBuffer.allocate(1_000);
        log.put(transactional(0, 7)).put(transactional(1, 8));
        log.put(MemoryRecords.withEndTransactionMarker(
                        2, 0, 0, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0))
                .buffer());
        log.put(transactional(3, 7));
        var aborted = List.of(new AbortedTransaction().setProducerId(7).setFirstOffset(0));

        var chunk = BatchDigester.digest(
                new PartitionSource.Chunk(MemoryRecords.readableRecords(log.flip()), aborted, 0), true, 0, 9);

        assertThat(chunk.records()).map(RecordDigest::visibility).containsExactly(ABORTED, VISIBLE, VISIBLE);
        assertThat(chunk.nextOffset()).isEqualTo(4);
    }

    @Test
    void aBatchWithTooManyRecordsIsContinued() {
        SimpleRecord[] many = new SimpleRecord[BatchDigester.MAX_RECORDS + 3];
        Arrays.fill(many, RECORDS[1]);
        var fetched = new PartitionSource.Chunk(MemoryRecords.withRecords(Compression.NONE, many), List.of(), 0);

        long next = BatchDigester.digest(fetched, true, 0, many.length).nextOffset();

        assertThat(BatchDigester.digest(fetched, true, next, many.length).records())
                .hasSize(3);
    }

    @Test
    void malformedRecordsWithAValidChecksumAreAFailureAtWorst() {
        Random random = new Random(1);
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < 2_000 * SCALE; i++) {
            ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, RECORDS[1], RECORDS[2], RECORDS[3])
                    .buffer();
            for (int changes = random.nextInt(1, 6); changes > 0; changes--)
                batch.put(random.nextInt(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, batch.limit()), (byte)
                        random.nextInt());
            CRC32C crc = new CRC32C();
            crc.update(batch.duplicate().position(CRC_POSITION + Integer.BYTES));
            batch.putInt(CRC_POSITION, (int) crc.getValue());
            try {
                digest(MemoryRecords.readableRecords(batch));
            } catch (Failure e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        assertThat(failures).containsOnly("the batch at offset 0 is corrupt");
    }

    private static ByteBuffer transactional(long offset, long producerId) {
        return MemoryRecords.withTransactionalRecords(offset, Compression.NONE, producerId, (short) 0, 0, 0, RECORDS[1])
                .buffer();
    }

    private static List<RecordDigest> digest(MemoryRecords batches) {
        return BatchDigester.digest(new PartitionSource.Chunk(batches, List.of(), 0), true, 0, Long.MAX_VALUE)
                .records();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
