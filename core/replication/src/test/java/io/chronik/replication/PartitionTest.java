package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.config.LogSettings;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A partition that leads alone, and what its clients are told.
class PartitionTest extends OneReplica {
    @BeforeEach
    void lead() {
        partition.assign(led(SELF, 1, 1, SELF));
    }

    @Test
    void anAppendIsAcknowledgedAfterTheSyncAndNotBefore() {
        // Given
        partition.append(Batches.of(1_000, "a", "b"), Acks.ALL, TIMEOUT_MS, answers::add);
        partition.append(Batches.of(1_000, "c"), Acks.LEADER, TIMEOUT_MS, answers::add);
        assertThat(answers).isEmpty();
        assertThat(partition.view().highWatermark()).isZero();

        // When
        syncer.runRound();

        // Then
        assertThat(answers)
                .containsExactlyInAnyOrder(
                        new AppendOutcome.Committed(0, -1, 0), new AppendOutcome.Committed(2, -1, 0));
        assertThat(partition.view().highWatermark()).isEqualTo(3);
    }

    @Test
    void aClientThatWaitsForWeeksDoesNotKeepTheOthers() {
        // Given
        partition.append(Batches.of(1_000, "a"), Acks.LEADER, Integer.MAX_VALUE, answers::add);
        partition.append(Batches.of(1_000, "b"), Acks.LEADER, 1_000, answers::add);
        partition.append(Batches.of(1_000, "c"), Acks.LEADER, -1, answers::add);

        // When
        lane.advance(1_500);

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.TimedOut(), new AppendOutcome.TimedOut());
    }

    @Test
    void aClientThatGivesNoTimeStillWaitsForTheDisk() {
        // Given
        partition.append(Batches.of(1_000, "a"), Acks.ALL, 0, answers::add);

        // When
        lane.advance(900);
        syncer.runRound();

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void whoeverIsToldOfAnAppendSeesTheLogWithIt() {
        List<Long> ends = new ArrayList<>();

        partition.append(
                Batches.of(1_000, "a"),
                Acks.NONE,
                TIMEOUT_MS,
                _ -> ends.add(partition.view().log().endOffset()));

        assertThat(ends).containsExactly(1L);
    }

    @Test
    void aDuplicateOfAnUnsyncedAppendIsNotAcknowledgedBeforeTheOriginalIsDurable() {
        // Given
        partition.append(Batches.idempotent(7, 0, 0, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // When
        partition.append(Batches.idempotent(7, 0, 0, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers).isEmpty();
        syncer.runRound();
        assertThat(answers)
                .containsExactly(new AppendOutcome.Committed(0, -1, 0), new AppendOutcome.Committed(0, -1, 0));
        assertThat(partition.view().log().endOffset()).isEqualTo(1);
    }

    @Test
    void withRelaxedDurabilityTheWrittenEndCounts() {
        // Given
        LogSettings relaxed = LogSettings.defaults().withDurability(LogSettings.Durability.PAGE_CACHE);
        Partition other = open(relaxed, 1);
        other.assign(led(SELF, 1, 1, SELF));

        // When
        other.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.Committed(0, -1, 0));
    }

    @Test
    void losingTheLeadFailsWhatWaitsWithoutClaimingSuccess() {
        // Given
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // When
        partition.assign(led(OTHER, 2, 2, OTHER));
        syncer.runRound();

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.NotLeader());
        partition.append(Batches.of(1_000, "b"), Acks.ALL, TIMEOUT_MS, answers::add);
        assertThat(answers).hasSize(2).last().isEqualTo(new AppendOutcome.NotLeader());
    }

    @Test
    void belowTheMinimumInSyncAcksAllIsRejectedAndNothingIsAppended() {
        // Given
        Partition strict = open(LogSettings.defaults(), 2);
        strict.assign(led(SELF, 1, 1, SELF));

        // When
        strict.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.NotEnoughReplicas(1, 2));
        assertThat(strict.view().log().endOffset()).isZero();
    }

    @Test
    void withTwoInSyncTheLeadersOwnSyncDoesNotCommit() {
        // Given
        partition.assign(led(SELF, 2, 2, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        partition.append(Batches.of(1_000, "b"), Acks.LEADER, TIMEOUT_MS, answers::add);

        // When
        syncer.runRound();

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.Committed(1, -1, 0));
        assertThat(partition.view().highWatermark()).isZero();
    }

    @Test
    void anAppendThatIsNotConfirmedInTimeIsToldSo() {
        // Given
        partition.append(Batches.of(1_000, "a"), Acks.ALL, 2_000, answers::add);

        // When
        lane.advance(2_001);

        // Then
        assertThat(answers).containsExactly(new AppendOutcome.TimedOut());
        syncer.runRound();
        assertThat(answers).hasSize(1);
    }

    @Test
    void listenersHearOfTheHighWatermarkAndNotOfAppends() {
        // Given
        List<Long> heard = new ArrayList<>();
        partition.addListener(view -> heard.add(view.highWatermark()));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);
        assertThat(heard).containsExactly(0L);

        // When
        syncer.runRound();

        // Then
        assertThat(heard).containsExactly(0L, 1L);
    }

    @Test
    void aRejectedBatchLeavesTheLogAsItWas() {
        // Given
        MemoryRecords damaged = Batches.of(1_000, "a");
        damaged.buffer().put(damaged.sizeInBytes() - 1, (byte) 99);

        // When
        partition.append(damaged, Acks.ALL, TIMEOUT_MS, answers::add);

        // Then
        assertThat(answers)
                .singleElement()
                .isInstanceOfSatisfying(
                        AppendOutcome.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(Errors.CORRUPT_MESSAGE));
        assertThat(partition.view().log().endOffset()).isZero();
    }

    @Test
    void deletingRecordsAboveTheHighWatermarkIsRejected() {
        // Given
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // When
        var result = partition.retention().deleteRecordsBefore(1);

        // Then
        assertThat(result).isEqualTo(new DeleteRecordsResult.OutOfRange(0));
        syncer.runRound();
        assertThat(partition.retention().deleteRecordsBefore(-1)).isEqualTo(new DeleteRecordsResult.Deleted(1));
    }
}
