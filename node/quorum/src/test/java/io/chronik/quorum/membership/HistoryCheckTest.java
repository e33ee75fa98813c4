package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.quorum.directory.CommitMark;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryCheckTest {
    @ParameterizedTest
    @CsvSource({"9, FORGOTTEN", "10, SHARED", "11, SHARED"})
    void aLeaderWhoseLogBeginsWithTheMarkedBatchHasNotForgottenIt(long snapshotEnd, HistoryCheck.Verdict expected) {
        var partition = new FetchResponseData.PartitionData()
                .setSnapshotId(new FetchResponseData.SnapshotId().setEndOffset(snapshotEnd));
        var response = new FetchResponseData()
                .setResponses(
                        List.of(new FetchResponseData.FetchableTopicResponse().setPartitions(List.of(partition))));

        assertThat(HistoryCheck.verdict(response, new CommitMark(10, 3, 0))).isEqualTo(expected);
    }
}
