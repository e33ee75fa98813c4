package io.chronik.metadata.controller.balancing;

import static io.chronik.metadata.controller.balancing.TestCluster.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.BalancingImage;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.partitions.DrainPlan;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private final TestCluster cluster = new TestCluster(3);

    @BeforeEach
    void createTopic() {
        cluster.topic("orders", 12, 3);
    }

    @Test
    void aJoinSpreadsReplicasAndLeadersAFewAtATime() {
        // Given
        cluster.set("chronik.balancer.max.moves", "2");
        cluster.join(4, null);

        // When
        cluster.stepUntilMoving();
        int atOnce = cluster.moves().size();
        cluster.run(20);

        // Then
        assertThat(atOnce).isEqualTo(2);
        assertBalancedWithNineCopies();
        assertThat(cluster.image.balancing().rebalance().progress().doneMoves()).isEqualTo(9);
    }

    @Test
    void largePartitionsMoveOneAtATime() {
        cluster.join(4, null);
        cluster.reportDisks(_ -> GIB, _ -> 0);

        cluster.stepUntilMoving();

        assertThat(cluster.moves()).hasSize(1);
    }

    @Test
    void aNewControllerFinishesWithoutExtraMoves() {
        // Given
        cluster.set("chronik.balancer.max.moves", "2");
        cluster.join(4, null);
        cluster.stepUntilMoving();
        cluster.run(1);

        // When
        cluster.failOver();
        cluster.run(30);

        // Then
        assertBalancedWithNineCopies();
    }

    @Test
    void anImbalanceOrARestartMovesNothing() {
        // Given
        cluster.topic("by-hand", Collections.nCopies(6, List.of(1)));

        // When
        cluster.fence(2);
        cluster.run(10);
        cluster.apply(BalancingTriggers.onRegistration(cluster.image, 2));
        cluster.unfence(2);
        cluster.run(30);

        // Then
        assertThat(cluster.replicaCounts()).containsExactly(18, 12, 12);
    }

    @Test
    void aJoinWaitsForANodeThatIsDown() {
        // Given
        cluster.fence(2);
        cluster.join(4, null);

        // When
        cluster.run(30);

        // Then
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        assertThat(Obstacles.ofCurrentWork(cluster.image).orElseThrow()).contains("node 2 is not active");
        cluster.unfence(2);
        cluster.run(30);
        assertBalancedWithNineCopies();
    }

    @Test
    void movesToANodeThatGoesDownAreReverted() {
        // Given
        cluster.join(4, null);
        cluster.stepUntilMoving();

        // When
        cluster.fence(4);
        cluster.step();

        // Then
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        cluster.unfence(4);
        cluster.run(30);
        assertBalancedWithNineCopies();
    }

    @Test
    void partitionsThatAnOperatorReassignsMeanwhileStayWhereTheyWerePut() {
        // Given
        cluster.join(4, null);
        cluster.stepUntilMoving();
        List<Rebalance.Move> cancelled = cluster.moves();

        // When
        cancelled.forEach(move -> cluster.reassign(move.key(), move.from()));
        cluster.run(30);

        // Then
        assertThat(cancelled)
                .allMatch(move -> cluster.state(move.key()).replicas().equals(move.from()));
        assertThat(cluster.image.balancing().isActive()).isFalse();
    }

    @Test
    void aDrainGoesFirstAndItsNodeGetsNothing() {
        // Given
        cluster.join(4, null);
        cluster.join(5, null);
        cluster.apply(new Command.DrainNode(1, true));
        cluster.run(10);
        int copiesBeforeDrain = cluster.copyCount();

        // When
        cluster.apply(DrainPlan.next(cluster.image, 20));
        cluster.run(30);

        // Then
        assertThat(copiesBeforeDrain).isZero();
        assertThat(cluster.replicaCounts()).containsExactly(0, 9, 9, 9, 9);
    }

    @Test
    void switchingOffRevertsTheMovesAndSwitchingOnResumesThem() {
        // Given
        cluster.join(4, null);
        cluster.stepUntilMoving();

        // When
        cluster.set(BalancerSettings.ENABLE, "false");
        cluster.step();
        cluster.run(30);

        // Then
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        cluster.set(BalancerSettings.ENABLE, "true");
        cluster.run(30);
        assertBalancedWithNineCopies();
    }

    @Test
    void aRequestWorksWhileAutomaticMovesAreOff() {
        cluster.set(BalancerSettings.ENABLE, "false");
        cluster.join(4, null);

        cluster.apply(cluster.decisions().start(1 << 20));
        cluster.run(30);

        assertBalancedWithNineCopies();
        assertThat(cluster.image.balancing().rebalance().throttleBytesPerSecond())
                .isZero();
    }

    @Test
    void aCancelledRebalanceDoesNotStartAgain() {
        cluster.join(4, null);
        cluster.stepUntilMoving();

        cluster.apply(cluster.decisions().cancel());
        cluster.run(30);

        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
    }

    @Test
    void anUpgradedClusterMovesNothingUntilItIsSwitchedOn() {
        // Given
        TestCluster old = new TestCluster(3, MetadataVersions.SCHEMA_REGISTRY);
        old.topic("orders", 12, 3);
        old.join(4, null);
        old.run(30);
        assertThat(old.image.balancing()).isEqualTo(BalancingImage.EMPTY);
        assertThatThrownBy(() -> old.decisions().start(0)).hasMessageContaining("chronik cluster upgrade finalize");

        // When
        List<Command> onUpgrade = BalancingTriggers.onUpgrade(old.image, MetadataVersions.OPERATIONS);
        old.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS));
        old.apply(onUpgrade);
        old.run(30);

        // Then
        assertThat(old.replicaCounts()).containsExactly(12, 12, 12, 0);
        old.set(BalancerSettings.ENABLE, "true");
        old.run(30);
        assertThat(old.replicaCounts()).containsExactly(9, 9, 9, 9);
    }

    @Test
    void theSettingsAreRejectedUntilTheUpgradeIsFinalized() {
        // Given
        ClusterImage old = new TestCluster(3, MetadataVersions.SCHEMA_REGISTRY).image;
        var resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("");
        resource.configs()
                .add(new AlterableConfig().setName(BalancerSettings.ENABLE).setValue("true"));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);

        // When
        var decision = AlterConfigs.decide(AlterConfigs.INCREMENTAL, request, old, Images.SETTINGS, Images.CATALOG);

        // Then
        assertThat(decision.commands()).isEmpty();
        assertThat(decision.reply().responses().getFirst().errorMessage()).contains("chronik cluster upgrade finalize");
    }

    @Test
    void aFillingDiskIsRelievedToTheLowerMarkAndThenLeftAlone() {
        // Given a node at 84 %, and one that has room for 3 GiB
        TestCluster disks = new TestCluster(3);
        disks.topic("logs", Collections.nCopies(12, List.of(1)));
        IntUnaryOperator otherGib = node -> node == 1 ? 60 : node == 2 ? 72 : 60;

        // When
        for (int second = 0; second < 300; second++) {
            disks.reportDisks(_ -> 2 * GIB, otherGib);
            disks.run(1);
        }

        // Then
        assertThat(disks.copyCount()).isEqualTo(7);
        assertThat(disks.disks.values()).allMatch(disk -> disk.usedPercent() <= 75);
        assertThat(disks.image.balancing().isActive()).isFalse();
    }

    @Test
    void aChangeOfTheReplicationFactorThatWaitsForANodeDoesNotHoldUpAFillingDisk() {
        // Given
        TestCluster disks = new TestCluster(3);
        disks.topic("logs", Collections.nCopies(12, List.of(1)));
        disks.apply(disks.decisions().resize(List.of("logs"), 3, 0).commands());
        disks.fence(3);

        // When
        fillFirstDisk(disks);

        // Then
        assertThat(disks.replicaCounts()).containsExactly(5, 7, 0);
        assertThat(disks.image.balancing().replicationFactors()).hasSize(1);
    }

    @Test
    void aMoveThatWaitsForANodeDoesNotHoldUpAFillingDisk() {
        // Given a move that cannot complete, because a replica that stays is down
        TestCluster disks = new TestCluster(3);
        disks.topic("logs", Collections.nCopies(12, List.of(1)));
        disks.topic("other", List.of(List.of(2, 3)));
        disks.join(4, null);
        disks.apply(disks.decisions().resize(List.of("other"), 3, 0).commands());
        disks.stepUntilMoving();
        disks.fence(3);
        disks.run(10);
        assertThat(disks.moves()).hasSize(1);

        // When
        fillFirstDisk(disks);

        // Then
        assertThat(disks.replicaCounts().getFirst()).isEqualTo(5);
    }

    /// Node 1 has 60 GiB of other files, and each replica has 2 GiB.
    private static void fillFirstDisk(TestCluster disks) {
        for (int second = 0; second < 100; second++) {
            disks.reportDisks(_ -> 2 * GIB, node -> node == 1 ? 60 : 0);
            disks.run(1);
        }
    }

    @Test
    void aHigherReplicationFactorMustFitOnEachDisk() {
        // Given 24 GiB of records, and free space that suffices only in sum
        TestCluster grown = new TestCluster(3);
        grown.topic("logs", Collections.nCopies(12, List.of(1)));
        grown.reportDisks(_ -> 2 * GIB, node -> node == 3 ? 80 : 0);

        // Then
        assertThatThrownBy(() -> grown.decisions().resize(List.of("logs"), 3, 0))
                .hasMessageContaining("need 24576 MiB on the disk of node 3, which has only 20480 MiB free");
        assertThat(grown.decisions().resize(List.of("logs"), 2, 0).commands()).isNotEmpty();
    }

    @Test
    void nothingMovesToADiskThatWouldBeTooFull() {
        TestCluster disks = new TestCluster(2);
        disks.topic("logs", Collections.nCopies(2, List.of(1)));
        disks.reportDisks(_ -> 20 * GIB, node -> node == 1 ? 50 : 60);

        disks.run(100);

        assertThat(disks.replicaCounts()).containsExactly(2, 0);
        assertThat(disks.decisions().plan().moves()).isEmpty();
    }

    @Test
    void nodesOnOneFullFileSystemMoveOnlyForAJoin() {
        // Given
        Map<PartitionKey, Long> sizes = new HashMap<>();
        cluster.keys().forEach(key -> sizes.put(key, GIB));
        for (int node = 1; node <= 4; node++) {
            cluster.disks.put(node, new DiskReport("shared", 100 * GIB, 10 * GIB, sizes, 0));
        }
        cluster.run(100);
        assertThat(cluster.image.balancing()).isEqualTo(BalancingImage.EMPTY);

        // When
        cluster.join(4, null);
        cluster.run(100);

        // Then
        assertBalancedWithNineCopies();
    }

    @Test
    void aHigherReplicationFactorUsesAllRacksAndSpreadsTheLeaders() {
        // Given
        TestCluster grown = new TestCluster(0);
        grown.join(1, "a");
        grown.topic("orders", 12, 1);
        grown.set(BalancerSettings.ENABLE, "false");
        grown.join(2, "a");
        grown.join(3, "b");
        grown.join(4, "c");

        // When
        grown.apply(grown.decisions().resize(List.of("orders"), 3, 0).commands());
        grown.run(10);

        // Then
        assertThat(grown.replicaCounts()).containsExactly(12, 0, 12, 12);
        assertThat(grown.leaderCounts()).containsExactly(4, 0, 4, 4);
        assertThat(grown.image.balancing().isActive()).isFalse();
    }

    @Test
    void anotherReplicationFactorWaitsForARackThatIsDown() {
        // Given
        TestCluster racks = new TestCluster(0);
        racks.set(BalancerSettings.ENABLE, "false");
        racks.join(1, "a");
        racks.join(2, "a");
        racks.join(3, "b");
        racks.topic("grows", List.of(List.of(1)));
        racks.topic("shrinks", List.of(List.of(1, 2, 3)));
        racks.fence(3);

        // When
        racks.apply(racks.decisions().resize(List.of("grows", "shrinks"), 2, 0).commands());
        racks.run(10);

        // Then
        assertThat(racks.replicaCounts()).containsExactly(2, 1, 1);
        assertThat(Obstacles.ofCurrentWork(racks.image).orElseThrow()).contains("node 3 is not active");
        racks.unfence(3);
        racks.run(10);
        assertThat(racks.replicaCounts()).containsExactly(2, 0, 2);
    }

    @Test
    void aChosenReplicationFactorEndsTheRegrowthAfterARecovery() {
        // Given
        Uuid orders = cluster.image.topic("orders").orElseThrow().id();
        cluster.apply(List.of(
                new RecoveryCommand.RecordRecovery(1, 0, List.of(4)), new RecoveryCommand.BeginRegrowth(orders, 4)));

        // When
        cluster.apply(cluster.decisions().resize(List.of("orders"), 2, 0).commands());

        // Then
        assertThat(cluster.image.recovery().replicationFactors()).isEmpty();
    }

    @Test
    void aLowerReplicationFactorDropsReplicasEvenly() {
        cluster.apply(cluster.decisions().resize(List.of("orders"), 2, 0).commands());
        cluster.run(10);

        assertThat(cluster.replicaCounts()).containsExactly(8, 8, 8);
        assertThat(cluster.leaderCounts()).containsExactly(4, 4, 4);
    }

    @Test
    void aLowerReplicationFactorDropsTheReplicasThatAreNotInSync() {
        cluster.fence(2);

        cluster.apply(cluster.decisions().resize(List.of("orders"), 2, 0).commands());
        cluster.run(10);

        assertThat(cluster.replicaCounts()).containsExactly(12, 0, 12);
    }

    @Test
    void impossibleReplicationFactorsAreRejectedWithTheFix() {
        cluster.set("min.insync.replicas", "2");

        assertThatThrownBy(() -> resize("orders", 0)).hasMessageContaining("at least 1");
        assertThatThrownBy(() -> resize("orders", 4)).hasMessageContaining("only 3 node(s)");
        assertThatThrownBy(() -> resize("orders", 1)).hasMessageContaining("-c min.insync.replicas=1");
        assertThatThrownBy(() -> resize("absent", 2)).hasMessageContaining("does not exist");
    }

    @Test
    void aChangeReplacesTheRegrowthAfterARecovery() {
        cluster.apply(
                new RecoveryCommand.BeginRegrowth(cluster.keys().getFirst().topicId(), 3));

        cluster.apply(resize("orders", 2));

        assertThat(cluster.image.recovery().replicationFactors()).isEmpty();
    }

    @Test
    void deletingATopicEndsItsChange() {
        // Given
        cluster.topic("small", 3, 1);
        cluster.apply(resize("small", 3));
        cluster.stepUntilMoving();

        // When
        cluster.apply(new Command.DeleteTopic(
                cluster.image.topic("small").orElseThrow().id()));
        cluster.step();

        // Then
        assertThat(cluster.image.balancing().isActive()).isFalse();
    }

    private List<Command> resize(String topic, int factor) {
        return cluster.decisions().resize(List.of(topic), factor, 0).commands();
    }

    private void assertBalancedWithNineCopies() {
        assertThat(cluster.replicaCounts()).containsExactly(9, 9, 9, 9);
        assertThat(cluster.leaderCounts()).containsExactly(3, 3, 3, 3);
        assertThat(cluster.copyCount()).isEqualTo(9);
        assertThat(cluster.image.balancing().isActive()).isFalse();
    }
}
