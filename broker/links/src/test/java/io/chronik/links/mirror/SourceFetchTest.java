package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceFetchTest {
    @ParameterizedTest
    @CsvSource({"5, 0", "7, 8", "1000000, 10"})
    void aGapEndsAtTheHighWatermarkAtTheLatest(long baseOffset, long gapsEnd) {
        var records = MemoryRecords.withRecords(baseOffset, Compression.NONE, new SimpleRecord(new byte[1]));

        assertThat(new SourceFetch(5, records, 10, 0, false).gapsEndFrom(5)).isEqualTo(gapsEnd);
    }
}
