package io.chronik.metadata.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.partitions.AlterPartitions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/// Node 3 hands over. The partition has three replicas and `min.insync.replicas=2`.
class HandOverIsrTest {
    private static final Uuid TOPIC = new Uuid(3, 3);

    private ClusterImage image =
            Images.nodes(3).apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FAULT_TOLERANCE));

    @Test
    void aNodeStaysInAnIsrThatNeedsItUntilAnotherReplicaHasCaughtUp() {
        create(3, 2);

        apply(lifecycle().handOver(3, 3));
        assertThat(state().leader()).isEqualTo(2);
        assertThat(state().isr()).containsExactlyInAnyOrder(2, 3);
        assertThat(lifecycle().handOver(3, 3).commands()).isEmpty();
        assertThat(lifecycle().overdue()).as("by a new controller").isEmpty();

        assertThat(propose(1, 2, 3)).isEqualTo(Errors.NONE);
        apply(lifecycle().handOver(3, 3));
        assertThat(state().isr()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aNodeRejoinsOnlyAnIsrThatHasBecomeTooSmall() {
        create(2, 1, 3);
        apply(lifecycle().handOver(3, 3));
        assertThat(state().isr()).containsExactlyInAnyOrder(1, 2);
        assertThat(propose(1, 2, 3)).isEqualTo(Errors.INELIGIBLE_REPLICA);

        assertThat(propose(2)).isEqualTo(Errors.NONE);

        assertThat(propose(2, 3)).isEqualTo(Errors.NONE);
        assertThat(state().isr()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void aNodeThatClosesItsClientConnectionsStaysInTheIsrUntilItIsSilent() {
        create(2, 3);
        apply(lifecycle().handOver(3, 3));

        apply(lifecycle().withdraw(3, 3));
        assertThat(image.node(3).orElseThrow().fenced()).isTrue();
        assertThat(state().isr()).containsExactlyInAnyOrder(2, 3);

        apply(lifecycle().fence(3, 3));
        assertThat(state().isr()).containsExactly(2);
    }

    private void create(Integer... isr) {
        image = image.apply(new Command.CreateTopic(
                "t",
                TOPIC,
                List.of(PartitionImage.fresh(List.of(3, 2, 1), List.of(isr))),
                new TreeMap<>(Map.of("min.insync.replicas", "2"))));
    }

    private Errors propose(Integer... isr) {
        var partition = new AlterPartitionRequestData.PartitionData()
                .setLeaderEpoch(state().leaderEpoch())
                .setPartitionEpoch(state().partitionEpoch());
        for (int node : isr)
            partition
                    .newIsrWithEpochs()
                    .add(new AlterPartitionRequestData.BrokerState()
                            .setBrokerId(node)
                            .setBrokerEpoch(node));
        var request = new AlterPartitionRequestData()
                .setBrokerId(state().leader())
                .setBrokerEpoch(state().leader())
                .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                        .setTopicId(TOPIC)
                        .setPartitions(List.of(partition))));
        var decision = AlterPartitions.decide(request, image, Images.SETTINGS, Images.CATALOG);
        apply(decision);
        return Errors.forCode(
                decision.reply().topics().getFirst().partitions().getFirst().errorCode());
    }

    private void apply(Decision<?> decision) {
        image = Images.applied(image, decision);
    }

    private NodeLifecycle lifecycle() {
        return new NodeLifecycle(image, Images.SETTINGS, Images.CATALOG);
    }

    private PartitionImage state() {
        return image.topic(TOPIC).orElseThrow().partitions().getFirst();
    }
}
