package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.TestSettings;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.fetch.Dispute;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.fetch.FollowerPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/// A partition that follows; its leader is the test.
class FollowingPartitionTest extends OneReplica {
    private static MemoryRecords fetched(long baseOffset, int epoch, String value) {
        MemoryRecords records = Batches.of(1_000, value);
        var first = records.batches().iterator().next();
        first.setLastOffset(baseOffset);
        first.setPartitionLeaderEpoch(epoch);
        return records;
    }

    private void answer(MemoryRecords records, long highWatermark) {
        partition.onFetched(
                new FetchResult.Records(peers.lastPoint().fetchId(), records, highWatermark, LogStart.confirmed(0)));
    }

    private void followWithTwoRecords() {
        partition.assign(led(OTHER, 1, 1, SELF, OTHER));
        answer(fetched(0, 1, "a"), 0);
        syncer.runRound();
        answer(fetched(1, 1, "b"), 1);
        syncer.runRound();
    }

    @Test
    void aFollowerAsksAgainOnlyWhenWhatItHasIsDurable() {
        // Given
        partition.assign(led(OTHER, 1, 1, SELF, OTHER));
        assertThat(peers.lastPoint().fetchOffset()).isZero();
        assertThat(peers.lastPoint().lastFetchedEpoch()).isEqualTo(-1);

        // When
        answer(fetched(0, 1, "a"), 1);

        // Then
        assertThat(peers.points).hasSize(1);
        assertThat(partition.view().highWatermark()).isZero();
        syncer.runRound();
        assertThat(peers.points).hasSize(2);
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(1);
        assertThat(peers.lastPoint().lastFetchedEpoch()).isEqualTo(1);
        assertThat(partition.view().highWatermark()).isEqualTo(1);
    }

    @Test
    void aFollowerThatHasCaughtUpKeepsALastBatchBehindAGapAfterACrash() {
        // Given
        LogSettings compacted = TestSettings.compacted(2_000);
        Partition follower = open(compacted, 1);
        follower.assign(led(OTHER, 1, 1, OTHER));
        for (long offset : List.of(0L, 7L)) {
            follower.onFetched(new FetchResult.Records(
                    peers.lastPoint().fetchId(), fetched(offset, 1, "a"), 8, LogStart.confirmed(0)));
            syncer.runRound();
        }
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(8);

        // When
        disk.powerCut(new Random(1));
        PartitionLog log = openStore().openOrCreate(follower.id(), compacted, 0);
        log.repair().doubtUnconfirmedEnd();

        // Then
        assertThat(log.view().damage()).isEmpty();
        assertThat(log.view().endOffset()).isEqualTo(8);
    }

    @Test
    void aLeaderThatBecomesAFollowerSyncsBeforeItsFirstFetch() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.of(1_000, "a"), Acks.ALL, TIMEOUT_MS, answers::add);

        // When
        partition.assign(led(OTHER, 2, 2, SELF, OTHER));

        // Then
        assertThat(peers.points).isEmpty();
        syncer.runRound();
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(1);
    }

    @Test
    void aLateResponseChangesNothing() {
        // Given
        followWithTwoRecords();
        FetchPoint before = peers.points.get(1);

        // When
        partition.onFetched(new FetchResult.Diverged(before.fetchId(), 0, 0));

        // Then
        assertThat(partition.view().log().endOffset()).isEqualTo(2);
    }

    @Test
    void divergenceTruncatesTheLogAndAsksFromThere() {
        // Given
        followWithTwoRecords();
        partition.assign(led(OTHER, 2, 2, SELF, OTHER));

        // When
        partition.onFetched(new FetchResult.Diverged(peers.lastPoint().fetchId(), 1, 1));
        syncer.runRound();

        // Then
        assertThat(partition.view().log().endOffset()).isEqualTo(1);
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(1);
    }

    @Test
    void whatIsCommittedIsNotTruncatedWithoutAnUncleanElection() {
        // Given
        followWithTwoRecords();
        partition.assign(led(OTHER, 2, 2, SELF, OTHER));

        // When
        partition.onFetched(new FetchResult.Diverged(peers.lastPoint().fetchId(), 0, 0));
        syncer.runRound();

        // Then
        assertThat(partition.view().log().endOffset()).isEqualTo(2);
        assertThat(partition.view().dispute()).contains(new Dispute.End(0));

        // When it asks again until the leader has been repaired
        lane.advance(1_000);
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(2);
        partition.onFetched(new FetchResult.Diverged(peers.lastPoint().fetchId(), 0, 0));
        assertThat(partition.view().log().endOffset()).isEqualTo(2);
        lane.advance(1_000);
        partition.onFetched(
                new FetchResult.Records(peers.lastPoint().fetchId(), MemoryRecords.EMPTY, 2, LogStart.confirmed(0)));

        // Then
        assertThat(partition.view().dispute()).isEmpty();
    }

    @Test
    void afterAnUncleanElectionWhatTheLeaderLacksIsTruncated() {
        // Given
        followWithTwoRecords();
        partition.assign(new Assignment(List.of(SELF, OTHER), List.of(OTHER), OTHER, 2, 2, 2));

        // When
        partition.onFetched(new FetchResult.Diverged(peers.lastPoint().fetchId(), 0, 0));
        syncer.runRound();

        // Then
        assertThat(partition.view().log().endOffset()).isZero();
        assertThat(partition.view().highWatermark()).isZero();
        assertThat(peers.lost).containsExactly("0..1");
    }

    @Test
    void theStoredHighWatermarkIsForgottenBeforeCommittedRecordsAreTruncated() {
        // Given
        List<String> forgottenAt = new ArrayList<>();
        partition.onUncommit(() -> forgottenAt.add(partition.view().highWatermark() + " of "
                + partition.view().log().endOffset()));
        followWithTwoRecords();
        partition.assign(new Assignment(List.of(SELF, OTHER), List.of(OTHER), OTHER, 2, 2, 2));

        // When
        partition.onFetched(new FetchResult.Diverged(peers.lastPoint().fetchId(), 0, 0));

        // Then
        assertThat(forgottenAt).containsExactly("0 of 2");
    }

    @Test
    void aBatchThatDivergedBelowTheLeadersStartIsWrittenWhenItIsRetried() {
        // Given
        partition.assign(led(SELF, 1, 1, SELF, OTHER));
        partition.append(Batches.idempotent(7, 0, 0, "uncommitted"), Acks.ALL, TIMEOUT_MS, _ -> {});
        partition.assign(led(OTHER, 2, 2, OTHER));
        Partition successor = open(LogSettings.defaults(), 1);
        successor.assign(led(SELF, 2, 2, SELF));
        successor.append(Batches.of(1_000, "other"), Acks.ALL, TIMEOUT_MS, _ -> {});
        syncer.runRound();
        var _ = successor.retention().deleteRecordsBefore(1);

        // When
        if (successor.onFollowerFetch(new FollowerPosition(OTHER, 1, 2, 1, 1, 0))
                instanceof FollowerCheck.OutOfRange(var start, long end, var history)) {
            partition.onFetched(new FetchResult.OutOfRange(peers.lastPoint().fetchId(), start, end, history));
        }
        partition.assign(led(SELF, 3, 3, SELF));
        partition.append(Batches.idempotent(7, 0, 0, "uncommitted"), Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();

        // Then
        assertThat(((AppendOutcome.Committed) answers.getLast()).baseOffset()).isEqualTo(1);
    }

    @Test
    void aFollowerBelowTheLeadersStartRestartsThere() {
        // Given
        followWithTwoRecords();

        // When
        partition.onFetched(
                new FetchResult.OutOfRange(peers.lastPoint().fetchId(), LogStart.confirmed(100), 200, LogHistory.NONE));
        syncer.runRound();

        // Then
        assertThat(partition.view().log().startOffset()).isEqualTo(100);
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(100);
    }

    @Test
    void aFollowersLogNeverBeginsAboveItsHighWatermark() {
        // Given
        followWithTwoRecords();

        // When
        partition.onFetched(
                new FetchResult.Records(peers.lastPoint().fetchId(), fetched(2, 1, "c"), 3, LogStart.confirmed(2)));

        // Then
        assertThat(partition.view().highWatermark()).isEqualTo(1);
        assertThat(partition.view().log().startOffset()).isZero();
        syncer.runRound();
        assertThat(partition.view().highWatermark()).isEqualTo(3);
        assertThat(partition.view().log().startOffset()).isEqualTo(2);
        assertThat(peers.lastPoint().logStartOffset()).isEqualTo(2);
    }

    @Test
    void aFollowerThatEndsInsideTheBatchWhereItsLeadersLogBeginsTakesThatBatch() {
        // Given
        followWithTwoRecords();
        MemoryRecords three = Batches.of(1_000, "B", "C", "D");
        var batch = three.batches().iterator().next();
        batch.setLastOffset(3);
        batch.setPartitionLeaderEpoch(2);

        // When
        partition.onFetched(new FetchResult.Records(peers.lastPoint().fetchId(), three, 4, LogStart.confirmed(2)));
        syncer.runRound();

        // Then
        assertThat(partition.view().log().startOffset()).isEqualTo(2);
        assertThat(partition.view().log().endOffset()).isEqualTo(4);
        assertThat(peers.lastPoint().fetchOffset()).isEqualTo(4);
    }

    @Test
    void onlyTheLastFetchOfACopyMayTakeTheRoomOfProducers() {
        // Given
        disk.capacity(32 << 20);
        disk.foreignBytes((30 << 20) + 500_000);
        Partition follower = open(LogSettings.defaults(), 1);
        follower.assign(led(OTHER, 1, 1, OTHER));

        for (long highWatermark : List.of(2L, 1L)) {
            // When
            follower.onFetched(new FetchResult.Records(
                    peers.lastPoint().fetchId(), fetched(0, 1, "a"), highWatermark, LogStart.confirmed(0)));
            lane.advance(1_000);

            // Then
            assertThat(follower.view().log().endOffset()).isEqualTo(highWatermark == 1 ? 1 : 0);
        }
    }

    @Test
    void aFollowerWhoseCompactionAwaitsAMarkerRejoinsOnAFullDisk() {
        // Given
        disk.capacity(32 << 20);
        disk.foreignBytes(30 << 20);
        Partition follower = open(TestSettings.compacted(2_000), 1);
        follower.assign(led(OTHER, 1, 1, OTHER));
        MemoryRecords open = Batches.transactional(7, 0, 0, new SimpleRecord(1_000, new byte[1], new byte[1]));
        open.batches().iterator().next().setPartitionLeaderEpoch(1);
        follower.onFetched(new FetchResult.Records(peers.lastPoint().fetchId(), open, 1, LogStart.confirmed(0)));
        syncer.runRound();
        disk.foreignBytes((32 << 20) - 1_000_000);

        // When
        follower.onFetched(
                new FetchResult.Records(peers.lastPoint().fetchId(), fetched(1, 1, "a"), 1, LogStart.confirmed(0)));

        // Then
        assertThat(follower.view().log().endOffset()).isEqualTo(2);
    }

    @Test
    void damagedRecordsAreRejectedAndAskedForAgain() {
        // Given
        partition.assign(led(OTHER, 1, 1, SELF, OTHER));
        MemoryRecords damaged = fetched(0, 1, "a");
        damaged.buffer().put(damaged.sizeInBytes() - 1, (byte) 99);

        // When
        answer(damaged, 1);

        // Then
        assertThat(partition.view().log().endOffset()).isZero();
        lane.advance(1_000);
        assertThat(peers.points).hasSize(2);
    }
}
