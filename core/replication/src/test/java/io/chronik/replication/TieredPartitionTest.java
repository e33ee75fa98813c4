package io.chronik.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.SegmentSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.log.producer.CutTransaction;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.MirrorResult;
import io.chronik.replication.fetch.DeadEnd;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.fetch.FollowerPosition;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/// A replica whose older records are in an object store. The test is the metadata. Each batch gets a segment of its
/// own.
class TieredPartitionTest extends OneReplica {
    private static final long PRODUCER = 7;
    private static final LogSettings TIERED = LogSettings.defaults()
            .withSegment(new SegmentSettings(100, 1 << 20, 4096, Long.MAX_VALUE, 0))
            .withTiering(new TieringSettings(true, -1, 0));

    private final Partition tiered = open(TIERED, 1);
    private long version;

    private RemotePart served(long startOffset, long endOffset, int lastEpoch, CutTransaction... open) {
        return new RemotePart(
                ++version,
                true,
                false,
                startOffset,
                endOffset,
                lastEpoch,
                900,
                List.of(open),
                false,
                PartitionView::log);
    }

    private static Assignment elected(int epoch, int uncleanEpoch) {
        return new Assignment(List.of(SELF, OTHER), List.of(SELF), SELF, epoch, epoch, uncleanEpoch);
    }

    private void write(Partition leader, MemoryRecords records) {
        leader.append(records, Acks.ALL, TIMEOUT_MS, answers::add);
        syncer.runRound();
    }

    private void leadWithRecords(int count) {
        tiered.assign(elected(1, -1));
        for (int i = 0; i < count; i++) write(tiered, Batches.of(100, "record " + i));
    }

    @Test
    void localRetentionDeletesOnlyWhatIsCommittedAsUploaded() {
        // Given
        leadWithRecords(5);
        tiered.retention().deleteOldSegments();
        long beforeUpload = tiered.view().log().startOffset();

        // When
        tiered.tiering().assign(served(0, 3, 1));
        tiered.retention().deleteOldSegments();

        // Then
        assertThat(beforeUpload).isZero();
        assertThat(tiered.view().log().startOffset()).isEqualTo(3);
        assertThat(tiered.view().startOffset()).isZero();
    }

    private void returnAfterUncleanElection() {
        tiered.tiering().assign(served(0, 9, 2));
        tiered.assign(new Assignment(List.of(SELF, OTHER), List.of(OTHER), OTHER, 2, 2, 2));
    }

    @Test
    void aReturningReplicaDoesNotTakeItsLostRecordsForUploaded() {
        leadWithRecords(5);
        returnAfterUncleanElection();

        tiered.retention().deleteOldSegments();
        var _ = tiered.tiering().dropUploaded(5);

        assertThat(tiered.view().log().startOffset()).isZero();
    }

    @Test
    void oneThatHasDeletedThemDoesNotGoOnWithTheirProducers() {
        // Given
        leadWithRecords(5);
        tiered.tiering().assign(served(0, 5, 1));
        var _ = tiered.tiering().dropUploaded(5);
        returnAfterUncleanElection();

        // When
        tiered.onFetched(
                new FetchResult.OutOfRange(peers.lastPoint().fetchId(), LogStart.confirmed(2), 9, LogHistory.NONE));

        // Then
        assertThat(tiered.repair().deadEnd()).contains(DeadEnd.OTHER_HISTORY);
    }

    @Test
    void aFullDiskDropsOnlyUploadedSegments() {
        leadWithRecords(5);
        tiered.configure(TIERED.withTiering(new TieringSettings(true, -1, -1)), 1);
        tiered.tiering().assign(served(0, 2, 1));

        long freedBytes = tiered.tiering().dropUploaded(4);

        assertThat(freedBytes).isPositive();
        assertThat(tiered.view().log().startOffset()).isEqualTo(2);
    }

    @Test
    void totalRetentionDeletesRecordsThatWereNeverUploadedOnlyAfterAllThatWere() {
        // Given: the local records are 900 ms old, and the newest uploaded one 100 ms.
        leadWithRecords(5);
        tiered.tiering().assign(served(0, 2, 1));
        tiered.configure(TIERED.withRetention(new RetentionSettings(true, 500, -1)), 1);
        tiered.retention().deleteOldSegments();
        long whileRemoteIsKept = tiered.view().log().startOffset();

        // When
        tiered.configure(TIERED.withRetention(new RetentionSettings(true, 50, -1)), 1);
        tiered.retention().deleteOldSegments();

        // Then
        assertThat(whileRemoteIsKept).isEqualTo(2);
        assertThat(tiered.view().log().startOffset()).isEqualTo(5);
    }

    @Test
    void deleteRecordsIsLeftToTheMetadata() {
        leadWithRecords(3);

        assertThat(tiered.retention().deleteRecordsBefore(-1)).isEqualTo(new DeleteRecordsResult.Tiered(3));
        assertThat(tiered.view().startOffset()).isZero();
    }

    @Test
    void deletedRecordsStayDeletedWhenTieringEnds() {
        leadWithRecords(3);
        tiered.tiering().assign(served(2, 2, -1));

        tiered.tiering().assign(new RemotePart(9, false, false, 2, 2, -1, -1, List.of(), false, PartitionView::log));

        assertThat(tiered.view().startOffset()).isEqualTo(2);
    }

    /// Otherwise a follower that still has them would dispute their deletion, and bring them back as a leader.
    @Test
    void recordsThatTheEndOfTieringDeletesAreDeletedOnEveryReplica() {
        leadWithRecords(5);
        tiered.tiering().assign(served(0, 3, 1));

        tiered.tiering().assign(new RemotePart(9, false, false, 4, 4, -1, -1, List.of(), false, PartitionView::log));

        assertThat(tiered.view().startOffset()).isEqualTo(3);
    }

    @Test
    void anOlderRemotePartIsIgnored() {
        RemotePart older = served(0, 0, -1);
        leadWithRecords(3);
        tiered.tiering().assign(served(1, 2, 1));

        tiered.tiering().assign(older);

        assertThat(tiered.view().startOffset()).isEqualTo(1);
    }

    @Test
    void aLeaderThatLacksUploadedRecordsContinuesAfterThem() {
        leadWithRecords(2);

        tiered.tiering().assign(served(0, 10, 2));
        tiered.assign(elected(3, 3));
        write(tiered, Batches.of(100, "new"));

        assertThat(answers.getLast()).isEqualTo(new AppendOutcome.Committed(10, -1, 0));
    }

    @Test
    void aLeaderWithOtherRecordsThanTheUploadedOnesKeepsThemInQuarantine() throws IOException {
        leadWithRecords(5);

        tiered.tiering().assign(served(0, 3, 2));
        tiered.assign(elected(3, 3));

        assertThat(tiered.view().log().startOffset()).isEqualTo(3);
        assertThat(tiered.view().log().endOffset()).isEqualTo(3);
        assertThat(tiered.view().highWatermark()).isEqualTo(3);
        assertThat(quarantinedValues(disk))
                .containsExactly("0=record 0", "1=record 1", "2=record 2", "3=record 3", "4=record 4");
    }

    @Test
    void aLeaderFromACleanElectionKeepsItsLogAlthoughAnEpochDiffersFromTheCopy() {
        leadWithRecords(5);

        tiered.tiering().assign(served(0, 3, 2));
        tiered.assign(elected(3, -1));

        assertThat(tiered.view().log().startOffset()).isZero();
        assertThat(tiered.view().highWatermark()).isEqualTo(5);
    }

    @Test
    void aLeaderThatHasTheUploadedRecordsKeepsItsLog() {
        leadWithRecords(5);

        tiered.tiering().assign(served(0, 3, 1));
        tiered.assign(elected(3, 3));

        assertThat(tiered.view().log().startOffset()).isZero();
        assertThat(tiered.view().log().endOffset()).isEqualTo(5);
    }

    @Test
    void aTransactionWhoseMarkerIsLostIsAbortedOnce() {
        // Given
        tiered.tiering().assign(served(0, 10, 2, new CutTransaction(PRODUCER, (short) 0, 8)));

        // When
        tiered.assign(elected(3, 3));
        syncer.runRound();
        tiered.assign(elected(4, 3));

        // Then
        assertThat(tiered.view().log().endOffset()).isEqualTo(11);
        assertThat(tiered.view().log().aborted(8, 10)).containsExactly(new AbortedTransaction(PRODUCER, 8));
    }

    @Test
    void aReplicaThatCopiedOnlyTheTailRecognizesTheRetryOfAnOlderBatch() {
        // Given
        tiered.assign(elected(1, -1));
        write(tiered, Batches.idempotent(PRODUCER, 0, 0, "old"));
        tiered.tiering().assign(served(0, 1, 1));
        tiered.retention().deleteOldSegments();
        var rejection = (FollowerCheck.OutOfRange) tiered.onFollowerFetch(new FollowerPosition(OTHER, 1, 1, 0, -1, 0));
        Partition fresh = open(TIERED, 1);
        fresh.assign(led(OTHER, 1, 1, OTHER));
        fresh.onFetched(new FetchResult.OutOfRange(
                peers.lastPoint().fetchId(), rejection.start(), rejection.endOffset(), rejection.history()));

        // When
        fresh.assign(elected(2, -1));
        write(fresh, Batches.idempotent(PRODUCER, 0, 0, "old"));

        // Then
        assertThat(fresh.view().log().startOffset()).isEqualTo(1);
        assertThat(fresh.view().log().endOffset()).isEqualTo(1);
        assertThat(((AppendOutcome.Committed) answers.getLast()).baseOffset()).isZero();
    }

    @Test
    void aFollowerThatDivergedBelowTheLocalStartForgetsItsUncommittedBatch() {
        // Given
        Partition deposed = open(TIERED, 1);
        deposed.assign(led(SELF, 1, 1, SELF, OTHER));
        write(deposed, Batches.idempotent(PRODUCER, 0, 0, "uncommitted"));
        deposed.assign(led(OTHER, 2, 2, OTHER));
        tiered.assign(elected(2, -1));
        write(tiered, Batches.of(100, "committed"));
        for (Partition replica : List.of(tiered, deposed)) replica.tiering().assign(served(0, 1, 2));
        tiered.retention().deleteOldSegments();

        // When
        var rejection = (FollowerCheck.OutOfRange) tiered.onFollowerFetch(new FollowerPosition(OTHER, 1, 2, 1, 1, 0));
        deposed.onFetched(new FetchResult.OutOfRange(
                peers.lastPoint().fetchId(), rejection.start(), rejection.endOffset(), rejection.history()));
        deposed.assign(elected(3, -1));
        write(deposed, Batches.idempotent(PRODUCER, 0, 0, "uncommitted"));

        // Then
        assertThat(((AppendOutcome.Committed) answers.getLast()).baseOffset()).isEqualTo(1);
    }

    @Test
    void aLeaderThatMustLoadTakesNoClients() {
        partition.tiering().assign(new RemotePart(1, false, true, 0, 1, 0, -1, List.of(), false, PartitionView::log));
        partition.assign(elected(1, -1));

        write(partition, Batches.of(100, "early"));

        assertThat(partition.loading().isLoading()).isTrue();
        assertThat(answers).containsExactly(new AppendOutcome.NotLeader());
    }

    @Test
    void aRestoreStopsBeforeProducersDo() {
        partition.tiering().assign(new RemotePart(1, false, true, 0, 1, 0, -1, List.of(), false, PartitionView::log));
        partition.assign(elected(1, -1));
        disk.capacity(32 << 20);
        disk.foreignBytes((30 << 20) + 500_000);

        MirrorResult result = partition.loading().append(Batches.of(100, "a").buffer(), 1, 1);

        assertThat(result).isInstanceOf(MirrorResult.StorageFailed.class);
        assertThat(partition.view().log().endOffset()).isZero();
    }
}
