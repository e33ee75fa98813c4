package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.directory.CommitMark;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryGuardTest {
    @ParameterizedTest
    @CsvSource({"own, 1, 5, true", "own, 1, 4, false", "own, 2, 5, false", "other, 1, 5, false"})
    void onlyTheLeaderThatANodeWouldFollowRejectsIt(String clusterId, int leaderId, int leaderEpoch, boolean rejects) {
        // Given
        CommittedEpochs epochs = new CommittedEpochs();
        epochs.onCommitted(new CommitMark(10, 2, 0), 10);
        var topic = new FetchRequestData.FetchTopic()
                .setPartitions(List.of(new FetchRequestData.FetchPartition().setCurrentLeaderEpoch(5)));
        var fetch = new CommitMark(10, 3, 0)
                .addTo(new FetchRequestData().setClusterId(clusterId).setTopics(List.of(topic)));

        // When
        var response = HistoryGuard.rejection(
                fetch,
                new NodeIdentity("own", 1, Uuid.ONE_UUID),
                new LeaderAndEpoch(OptionalInt.of(leaderId), leaderEpoch),
                epochs);

        // Then
        assertThat(response.isPresent()).isEqualTo(rejects);
    }
}
