package io.chronik.quorum.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class IsrReadinessTest {
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final PartitionImage IN_SYNC = PartitionImage.fresh(BOTH, BOTH);
    private static final PartitionImage BEHIND = PartitionImage.fresh(BOTH, List.of(2));

    private final Readiness readiness = new Readiness();
    private ClusterImage image = ClusterImage.EMPTY;
    private final IsrReadiness ofNode1 = new IsrReadiness(1, readiness, () -> Optional.of(image));

    private Optional<String> probeWhileServing(PartitionImage... partitions) {
        readiness.dependsOn(Optional::empty);
        image = ClusterImage.EMPTY.apply(
                new Command.CreateTopic("t", new Uuid(7, 7), List.of(partitions), new TreeMap<>()));
        return ofNode1.obstacle();
    }

    @Test
    void aRestartedNodeIsReadyOnlyOnceItIsInEveryIsr() {
        assertThat(ofNode1.obstacle()).contains("starting");
        assertThat(probeWhileServing(IN_SYNC, BEHIND))
                .contains("catching up: not yet in the ISR of 1 of its partitions");
        assertThat(probeWhileServing(IN_SYNC, IN_SYNC)).isEmpty();
    }

    @Test
    void aLaggingReplicaMattersAgainOnlyAfterTheNodeHasStoppedServing() {
        probeWhileServing(IN_SYNC);
        assertThat(probeWhileServing(BEHIND)).isEmpty();

        readiness.waitsFor("fenced");

        assertThat(ofNode1.obstacle()).contains("fenced");
        assertThat(probeWhileServing(BEHIND)).isPresent();
    }

    @Test
    void offlinePartitionsNewReplicasAndThoseOfOtherNodesDoNotBlockIt() {
        PartitionImage offline = new PartitionImage(BOTH, List.of(2), PartitionImage.NO_LEADER, 1, 1);
        PartitionImage added =
                new PartitionImage(BOTH, List.of(1), List.of(), List.of(2), 2, 0, 1, PartitionImage.NEVER);

        assertThat(probeWhileServing(offline, added, PartitionImage.fresh(List.of(2, 3), List.of(2))))
                .isEmpty();
    }
}
