package io.chronik.metadata.controller.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.recovery.RecoveredPartition.Status;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryPlannerTest {
    private static final Uuid TOPIC = new Uuid(5, 5);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(TOPIC, 0, "orders");

    private static ClusterImage cluster(List<Integer> replicas, List<Integer> isr) {
        PartitionImage state = new PartitionImage(replicas, isr, isr.getFirst(), 7, 9);
        return Images.nodes(5).apply(new Command.CreateTopic("orders", TOPIC, List.of(state), new TreeMap<>()));
    }

    private static Survivor survivor(int id, int lastEpoch, long endOffset) {
        return new Survivor(
                id, Images.disk(id), Map.of(PARTITION, new Survivor.Log(0, endOffset, lastEpoch, false, List.of())));
    }

    private static RecoveryPlan plan(ClusterImage image, Survivor... survivors) {
        return RecoveryPlanner.plan(image, List.of(survivors), new RecoveryPlanner.Options(1, 0, Integer.MAX_VALUE));
    }

    @Test
    void theLogWithTheNewestEpochLeadsEvenIfAnotherIsLonger() {
        // When
        RecoveryPlan plan = plan(cluster(List.of(1, 2, 3), List.of(2, 3)), survivor(1, 6, 120), survivor(2, 7, 100));

        // Then
        RecoveredPartition partition = plan.partitions().getFirst();
        assertThat(partition.status()).isEqualTo(Status.IN_SYNC);
        assertThat(partition.after().replicas()).containsExactly(1, 2);
        assertThat(partition.after().isr()).containsExactly(2);
        assertThat(partition.after().uncleanEpoch()).isGreaterThan(7);
        assertThat(plan.image().nodes()).containsOnlyKeys(1, 2);
        assertThat(plan.image().recovery().lostNodes()).containsExactly(3, 4, 5);
    }

    @Test
    void anInSyncLogLeadsAlthoughAReplacedLeaderHasUncommittedRecordsOfALaterEpoch() {
        RecoveryPlan plan = plan(cluster(List.of(1, 2, 3), List.of(2, 3)), survivor(1, 6, 120), survivor(2, 5, 100));

        assertThat(plan.partitions().getFirst().after().isr()).containsExactly(2);
    }

    @Test
    void aLogThatContinuesAnInSyncOneLeads() {
        RecoveryPlan plan = plan(cluster(List.of(1, 2, 3), List.of(2, 3)), survivor(1, 5, 120), survivor(2, 5, 100));

        assertThat(plan.partitions().getFirst().after().isr()).containsExactly(1);
    }

    @Test
    void aDiskThatTheMetadataDoesNotKnowIsNotInSync() {
        Survivor replaced = new Survivor(1, new Uuid(9, 9), Map.of());

        assertThat(plan(cluster(List.of(1, 2, 3), List.of(1, 2, 3)), replaced)
                        .partitions()
                        .getFirst()
                        .status())
                .isEqualTo(Status.BEHIND);
    }

    @Test
    void theFilesOfAFormerReplicaAreBetterThanNothing() {
        // When
        RecoveredPartition partition = plan(
                        cluster(List.of(3, 4), List.of(3, 4)),
                        new Survivor(1, Images.disk(1), Map.of()),
                        survivor(2, 3, 40))
                .partitions()
                .getFirst();

        // Then
        assertThat(partition.status()).isEqualTo(Status.BEHIND);
        assertThat(partition.after().replicas()).containsExactly(2);
    }

    @Test
    void theLeaderEpochIsBeyondThatOfALogWhichIsNewerThanTheMetadata() {
        RecoveryPlan plan = plan(cluster(List.of(1, 2, 3), List.of(1)), survivor(1, 50_000, 10));

        assertThat(plan.partitions().getFirst().after().leaderEpoch()).isGreaterThan(50_000);
    }

    @Test
    void aSecondRecoveryKeepsTheReplicationFactorFromBeforeTheFirst() {
        // Given
        ClusterImage once = plan(cluster(List.of(1, 2, 3), List.of(1, 2, 3)), survivor(1, 7, 10), survivor(2, 7, 10))
                .image();

        // When
        ClusterImage twice = plan(once, survivor(2, 7, 10)).image();

        // Then
        assertThat(twice.recovery().replicationFactors()).containsEntry(TOPIC, 3);
        assertThat(Regrowth.remaining(twice)).isEqualTo(1);
    }

    @Test
    void aClusterThatStaysSmallIsNotDegraded() {
        // When
        RecoveryPlan plan = RecoveryPlanner.plan(
                cluster(List.of(1, 2, 3), List.of(1, 2, 3)),
                List.of(survivor(1, 7, 10)),
                new RecoveryPlanner.Options(1, 0, 1));

        // Then
        assertThat(plan.image().recovery().replicationFactors()).isEmpty();
    }

    @Test
    void aClusterOfAnEarlierReleaseGetsNoAutomaticMoves() {
        assertThat(recoveredFrom(MetadataVersions.SECURITY).configOf(ClusterImage.ALL_NODES))
                .containsEntry(BalancerSettings.ENABLE, "false");
        assertThat(recoveredFrom(MetadataVersions.OPERATIONS).configOf(ClusterImage.ALL_NODES))
                .doesNotContainKey(BalancerSettings.ENABLE);
    }

    @ParameterizedTest
    @CsvSource({
        // The copy ends at offset 100 in epoch 7. Its mode and compaction, the survivor's epoch and end, the result
        "TIERED, false, -1, 0,   TIERED,   100",
        "TIERED, false, 7,  120, TIERED,   120",
        "BACKUP, false, -1, 0,   RESTORED, 100",
        "BACKUP, false, 7,  99,  RESTORED, 100",
        "BACKUP, false, 6,  120, RESTORED, 100",
        "BACKUP, true,  7,  50,  LOADING,  100",
        "BACKUP, false, 7,  100, BACKUP,   100",
        "BACKUP, false, 8,  50,  BACKUP,   50",
    })
    void aPartitionContinuesFromItsCopyIfThatHasMoreThanTheSurvivors(
            RemoteLog.Mode mode,
            boolean compacted,
            int epoch,
            long endOffset,
            RemoteLog.Mode newMode,
            long newEndOffset) {
        // Given
        var copy = new RemoteLog(
                1, mode, 0, 100, 7, 1, 1, Optional.of(new ObjectAddress("", "m")), List.of(), false, compacted, 1);
        ClusterImage before = cluster(List.of(1, 2), List.of(2)).apply(new TierCommand.SetRemoteLog(TOPIC, 0, copy));

        // When
        RecoveryPlan plan = plan(before, survivor(1, epoch, endOffset));

        // Then
        assertThat(plan.partitions().getFirst().log().endOffset()).isEqualTo(newEndOffset);
        assertThat(plan.image().tiers().remoteLog(TOPIC, 0).mode()).isEqualTo(newMode);
        assertThat(plan.image().tiers().restores().endOffset(TOPIC, 0))
                .isEqualTo(newEndOffset == endOffset ? Long.MAX_VALUE : newEndOffset);
        var withoutBackup = new RecoveryPlanner.Options(1, 0, 2, false);
        assertThat(RecoveryPlanner.plan(before, List.of(survivor(1, epoch, endOffset)), withoutBackup)
                        .image()
                        .tiers()
                        .remoteLog(TOPIC, 0)
                        .mode())
                .isEqualTo(mode);
    }

    private static ClusterImage recoveredFrom(short metadataVersion) {
        ClusterImage before = cluster(List.of(1, 2, 3), List.of(1, 2, 3))
                .apply(new Command.SetFeature(MetadataVersions.FEATURE, metadataVersion));
        return plan(before, survivor(1, 7, 10)).image();
    }

    @Test
    void theRegrowthReplacesAPendingChangeOfTheReplicationFactor() {
        // Given
        ClusterImage before = cluster(List.of(1), List.of(1))
                .apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS))
                .apply(new BalancingCommand.BeginResize(TOPIC, 3));

        // When
        RecoveryPlan plan =
                RecoveryPlanner.plan(before, List.of(survivor(1, 7, 10)), new RecoveryPlanner.Options(1, 0, 2));

        // Then
        assertThat(plan.image().recovery().replicationFactors()).containsEntry(TOPIC, 2);
        assertThat(plan.image().balancing().isActive()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        // The coordinator's epoch, whether it bumps, is complete and in sync; whether the partition is in sync
        "5, true,  false, true,  false, true",
        "5, true,  true,  false, false, true",
        "5, true,  false, false, true,  false", // The decision may never have been committed.
        "7, true,  true,  true,  false, false", // A later transaction.
        "4, true,  true,  true,  true,  false", // An earlier one.
        "4, false, false, true,  true,  true",
        "4, false, false, true,  false, false",
        "4, false, false, false, true,  false",
        "4, false, true,  true,  true,  false",
    })
    void anOpenTransactionOfEpochFourIsCommittedOnlyIfTheCommitIsProvablyItsOwn(
            short epoch, boolean bumps, boolean complete, boolean stateInSync, boolean dataInSync, boolean commits) {
        // Given
        TransactionOutcomes outcomes = new TransactionOutcomes();
        Set<TopicPartition> waiting = complete ? Set.of() : Set.of(PARTITION.topicPartition());
        outcomes.add(
                new TransactionOutcomes.CoordinatorState("payer", 11, epoch, true, bumps, waiting),
                survived(stateInSync));

        // Then
        assertThat(outcomes.commits(new Survivor.OpenTransaction(11, (short) 4, -1, 0), survived(dataInSync)))
                .isEqualTo(commits);
    }

    private static RecoveredPartition survived(boolean inSync) {
        return plan(cluster(List.of(1, 2), List.of(inSync ? 1 : 2)), survivor(1, 7, 10))
                .partitions()
                .getFirst();
    }
}
