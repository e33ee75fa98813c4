package io.chronik.quorum.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderProofTest {
    /// Node 1 leads, and node 2 is the damaged one.
    @ParameterizedTest
    @CsvSource({
        "3, 13, 7, ALL_VOTERS",
        "3, 1, 7, NONE",
        "3, 12, 7, NONE",
        "3, 13, 8, NONE",
        "2, 1, 7, NONE",
        "5, 134, 7, MAJORITY",
        "5, 1345, 7, ALL_VOTERS",
        "1, 1, 7, ALL_VOTERS"
    })
    void onlyFetchesOfOtherVotersBetweenTheReportsCount(
            int voterCount, String fetched, int epoch, LeaderProof expected) {
        assertThat(LeaderProof.of(2, report(voterCount, "", 7), report(voterCount, fetched, epoch)))
                .isEqualTo(expected);
    }

    private static DescribeQuorumResponseData.PartitionData report(int voterCount, String fetched, int epoch) {
        var report =
                new DescribeQuorumResponseData.PartitionData().setLeaderId(1).setLeaderEpoch(epoch);
        for (int id = 1; id <= voterCount; id++)
            report.currentVoters()
                    .add(new DescribeQuorumResponseData.ReplicaState()
                            .setReplicaId(id)
                            .setLastFetchTimestamp(fetched.contains(String.valueOf(id)) ? 200 : 100));
        return report;
    }
}
