package io.chronik.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class StopCheckTest {
    private static List<Node> nodes(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> new Node(id, "h", id))
                .toList();
    }

    private static StopCheck of(int alive, int inSync) {
        return of(alive, inSync, List.of(1, 2, 3));
    }

    private static StopCheck of(int alive, int inSync, List<Integer> workingVoters) {
        var partition = new TopicPartitionInfo(0, nodes(1).getFirst(), nodes(3), nodes(inSync));
        return new StopCheck(
                new ClusterNodes("c", 1, nodes(alive)),
                List.of(1, 2, 3),
                workingVoters,
                List.of(new TopicDescription("t", false, List.of(partition))),
                Map.of("t", 2));
    }

    @Test
    void aVoteThatIsWithAnotherDirectoryOrLagsDoesNotCount() {
        Quorum.Replica leader = new Quorum.Replica(1, "a", 100, 0, 60_000L);
        Quorum.Replica second = new Quorum.Replica(2, "b", 100, 0, 59_700L);
        Quorum displaced = new Quorum(
                1,
                5,
                100,
                List.of(leader, second, new Quorum.Replica(3, "empty", 99, 1, 58_000L)),
                List.of(new Quorum.Replica(3, "volume", 100, 0, 59_900L)));
        Quorum lagging =
                new Quorum(1, 5, 100, List.of(leader, second, new Quorum.Replica(3, "c", 40, 60, 9_000L)), List.of());

        for (Quorum quorum : List.of(displaced, lagging)) {
            assertThat(of(3, 3, quorum.workingVoters()).reasonsNotToStop(2))
                    .containsExactly("the metadata quorum would lose its majority");
            assertThat(of(3, 3, quorum.workingVoters()).reasonsNotToStop(3)).isEmpty();
            assertThat(quorum.warnings(List.of(1, 2, 3)))
                    .singleElement()
                    .asString()
                    .startsWith("node 3 cannot vote");
            assertThat(quorum.warnings(List.of(1, 2))).isEmpty();
        }
        assertThat(displaced.roleOfActive(3)).isEqualTo("observer");
        assertThat(lagging.roleOfActive(3)).isEqualTo("lagging");
    }

    @Test
    void aFencedNodeIsNoSubstituteInTheIsrButMayBeNeededForItsVote() {
        assertThat(of(2, 3).reasonsNotToStop(1))
                .contains("partition t-0 would have too few in-sync replicas (ISR) for acks=all");
        assertThat(of(2, 2, List.of(1, 3)).reasonsNotToStop(3))
                .containsExactly("the metadata quorum would lose its majority");
        assertThat(of(2, 2, List.of(1, 2)).reasonsNotToStop(3)).isEmpty();
    }

    @Test
    void aNodeMayStopWhenNothingNeedsIt() {
        assertThat(of(3, 3).reasonsNotToStop(1)).isEmpty();
        assertThat(of(3, 2).reasonsNotToStop(3)).isEmpty();
        assertThat(of(3, 2).reasonsNotToStop(1))
                .containsExactly("partition t-0 would have too few in-sync replicas (ISR) for acks=all");
        assertThat(of(2, 1).reasonsNotToStop(1))
                .containsExactly("the metadata quorum would lose its majority", "partition t-0 would have no leader");
    }
}
