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
        var partition = new TopicPartitionInfo(0, nodes(1).getFirst(), nodes(3), nodes(inSync));
        return new StopCheck(
                new ClusterNodes("c", 1, nodes(alive)),
                List.of(1, 2, 3),
                List.of(new TopicDescription("t", false, List.of(partition))),
                Map.of("t", 2));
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
