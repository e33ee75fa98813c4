package io.chronik.log.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class RecordDigestsTest {
    @Test
    void recordsAreTheSameInAnyBatchUnlessTheirTimeOrAHeaderDiffers() throws IOException {
        ByteBuffer whole = MemoryRecords.withRecords(7, Compression.gzip().build(), record(10, "a"), record(20, "a"))
                .buffer();

        assertThat(isSameAsSecondOf(whole, record(20, "a"))).isTrue();
        assertThat(isSameAsSecondOf(whole, record(21, "a"))).isFalse();
        assertThat(isSameAsSecondOf(whole, record(20, "b"))).isFalse();
    }

    private static boolean isSameAsSecondOf(ByteBuffer whole, SimpleRecord record) throws IOException {
        try (var all = new RecordDigests(whole);
                var one = new RecordDigests(
                        MemoryRecords.withRecords(8, Compression.NONE, record).buffer())) {
            assertThat(all.next()).isTrue();
            assertThat(all.next() && one.next()).isTrue();
            assertThat(all.offset()).isEqualTo(one.offset());
            boolean isSame = all.isSameAs(one);
            assertThat(all.next() || one.next()).isFalse();
            return isSame;
        }
    }

    private static SimpleRecord record(long timestampMs, String header) {
        return new SimpleRecord(timestampMs, null, new byte[200_000], new Header[] {new RecordHeader(header, null)});
    }
}
