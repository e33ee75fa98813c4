package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchInvariantsTest {
    private final PartitionData reported =
            new PartitionData().setLogStartOffset(2).setLastStableOffset(5).setHighWatermark(8);

    @ParameterizedTest
    @CsvSource({"1, 8, false, log start offset 2", "2, 6, true, last stable offset 5", "2, 9, false, high watermark 8"})
    void aReadOutsideTheReportedOffsetsIsAViolation(
            long fromOffset, long endOffset, boolean readsCommitted, String bound) {
        assertThatThrownBy(() -> PartitionReader.checkVisible(fromOffset, endOffset, reported, readsCommitted))
                .isInstanceOf(Invariant.Violation.class)
                .hasMessageEndingWith(bound);
    }
}
