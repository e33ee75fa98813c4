package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.RemoteLog.OpenTransaction;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.partitions.holds.FollowerDisks;
import io.chronik.replication.Assignment;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.RemoteSegment;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a tiered partition is uploaded, and what a failure leaves behind.
class UploadTest extends CopyingNode {
    @Test
    void aClosedSegmentIsUploadedAtOnceAndTheActiveOneAfterTheInterval() {
        startTiered();
        write(PER_SEGMENT + 1);

        time.advance(UPLOAD_MS - TICK_MS);
        RemoteLog beforeInterval = remote();
        time.advance(3 * TICK_MS);

        assertThat(copied(beforeInterval)).isEqualTo(written(0, PER_SEGMENT));
        assertThat(copied(remote())).isEqualTo(written(0, PER_SEGMENT + 1));
        assertThat(remote().sizeBytes()).isEqualTo((PER_SEGMENT + 1L) * BATCH_BYTES);
        assertThat(remote().lastEpoch()).isEqualTo(partition().view().leaderEpoch());
    }

    @Test
    void aLargeSegmentIsUploadedInFullObjectsWhileItIsActive() {
        log = log.withSegment(LogSettings.defaults().segment());
        sizes = new CopySettings.Sizes(5 * BATCH_BYTES + 10, 2 * BATCH_BYTES, 3, 0);
        startTiered();
        write(13);

        tick();

        assertThat(segments(remote())).extracting(RemoteSegment::endOffset).containsExactly(5L, 10L);
        assertThat(copied(remote())).isEqualTo(written(0, 10));
        assertThat(status().pendingBytes()).isEqualTo(3L * BATCH_BYTES);
    }

    @Test
    void manySmallSegmentsShareACommitAndFillPages() {
        startTiered();
        write(10 * PER_SEGMENT + 1);

        tick();

        assertThat(history).hasSize(2);
        assertThat(manifests.read(remote().manifest().orElseThrow()).join().pages())
                .hasSize(3);
        assertThat(copied(remote())).isEqualTo(written(0, 10 * PER_SEGMENT));
    }

    @Test
    void aQuietPartitionIsUploadedWhenLocalRetentionWantsItsRecords() {
        log = log.withTiering(new TieringSettings(true, 10_000, -1));
        start(1);
        write(1);

        time.advance(9_000);
        long beforeRetention = remote().endOffset();
        time.advance(2_000);

        assertThat(beforeRetention).isZero();
        assertThat(remote().endOffset()).isEqualTo(1);
    }

    @Test
    void aQuietPartitionIsUploadedWhenItsSegmentIsDueToRoll() {
        var segment = log.segment();
        log = log.withSegment(new LogSettings.SegmentSettings(
                segment.bytes(), segment.indexBytes(), segment.indexIntervalBytes(), 10_000, 0));
        startTiered();
        write(1);

        time.advance(9_000);
        long beforeRoll = remote().endOffset();
        time.advance(3_000);

        assertThat(beforeRoll).isZero();
        assertThat(remote().endOffset()).isEqualTo(1);
    }

    @Test
    void nothingAtOrAboveAnOpenTransactionIsUploaded() {
        startTiered();
        write(2);
        writeInTransaction(7, 0);
        write(2 * PER_SEGMENT);

        time.advance(2 * UPLOAD_MS);

        assertThat(remote().endOffset()).isEqualTo(2);
    }

    @Test
    void aTransactionAcrossSegmentsIsOpenInTheFirstAndAbortedInTheLast() {
        // Given
        startTiered();
        write(1);
        writeInTransaction(7, 0);
        write(PER_SEGMENT - 1);
        endTransaction(7, true);
        tick();
        RemoteLog first = remote();
        restartCopier();

        // When
        tick();

        // Then
        assertThat(first.open()).containsExactly(new OpenTransaction(7, (short) 0, 1));
        assertThat(remote().open()).isEmpty();
        List<RemoteSegment> segments = segments(remote());
        assertThat(segments.getFirst().openFrom()).isEqualTo(1);
        assertThat(segments.getLast().abortedFrom()).isEqualTo(1);
        assertThat(index(segments.getLast()).aborts()).containsExactly(new BlockIndex.Abort(7, 1, PER_SEGMENT + 1));
    }

    @Test
    void disabledCopyingUploadsNothing() {
        copyDisabled = true;
        startTiered();
        write(3 * PER_SEGMENT);

        time.advance(2 * UPLOAD_MS);

        assertThat(store.objects()).isEmpty();
        assertThat(status().dueSinceMs()).isEqualTo(-1);
    }

    @Test
    void theLagInBytesKeepsTheNewestSegmentsBack() {
        lagMs = -1;
        lagBytes = 2L * PER_SEGMENT * BATCH_BYTES;
        startTiered();
        write(4 * PER_SEGMENT - 1);

        time.advance(2 * UPLOAD_MS);

        assertThat(remote().endOffset()).isEqualTo(PER_SEGMENT);
    }

    @Test
    void theLagInTimeDelaysAClosedSegment() {
        lagMs = 100_000;
        startTiered();
        write(PER_SEGMENT);
        time.advance(50_000);
        write(1);

        time.advance(49_000);
        long beforeLag = remote().endOffset();
        time.advance(2_000);

        assertThat(beforeLag).isZero();
        assertThat(remote().endOffset()).isEqualTo(PER_SEGMENT);
    }

    @Test
    void theBackupIntervalWinsOverTheLag() {
        lagMs = 100 * BACKUP_MS;
        backupIntervalMs = BACKUP_MS;
        startTiered();
        write(1);

        time.advance(BACKUP_MS / 2 + TICK_MS);

        assertThat(remote().endOffset()).isEqualTo(1);
    }

    @Test
    void theRateLimitSpreadsTheObjects() {
        bytesPerSecond = 100;
        startTiered();
        write(10 * PER_SEGMENT + 1);

        time.advance(20_000);
        long sentBytes = store.objects().values().stream()
                .mapToLong(object -> object.length)
                .sum();
        time.advance(20_000);

        assertThat(sentBytes).isBetween(1_700L, 2_400L);
        assertThat(remote().endOffset()).isEqualTo(10 * PER_SEGMENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {".segment", ".page", ".manifest"})
    void aFailedWriteCommitsNothingAndIsRetried(String suffix) {
        // Given
        startTiered();
        write(3 * PER_SEGMENT + 1);
        store.fail(Kind.THROTTLED, call -> call.key().endsWith(suffix));
        time.advance(60_000);
        RemoteLog whileFailing = remote();
        UploadStatus failing = status();

        // When
        store.heal();
        time.advance(10_000);

        // Then
        assertThat(whileFailing.isEmpty()).isTrue();
        assertThat(failing.failure().orElseThrow()).contains("THROTTLED");
        assertThat(failing.dueSinceMs()).isEqualTo(nowMs() - 69_000);
        assertThat(reportedFailures).as("attempts, with a backoff").hasSizeBetween(5, 12);
        assertThat(copied(remote())).isEqualTo(written(0, 3 * PER_SEGMENT));
        assertThat(status().failure()).isEmpty();
        assertThat(status().dueSinceMs()).isEqualTo(-1);
    }

    @Test
    void withoutWriteAccessNothingIsSentUntilItReturns() {
        startTiered();
        mayWrite = false;
        write(PER_SEGMENT + 1);
        time.advance(10_000);
        var calls = store.calls();

        mayWrite = true;
        tick();

        assertThat(calls).isEmpty();
        assertThat(remote().endOffset()).isEqualTo(PER_SEGMENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostCommitDoesNotRepeatTheUpload(boolean takesEffect) {
        startTiered();
        write(PER_SEGMENT + 1);
        losesRequest = () -> !takesEffect && requests.size() < 4;
        losesResponse = () -> takesEffect;

        time.advance(10_000);

        assertThat(copied(remote())).isEqualTo(written(0, PER_SEGMENT));
        assertThat(store.objects()).hasSize(2);
        assertThat(status().failure()).isEmpty();
    }

    @Test
    void aDeposedLeaderThatFinishesItsUploadChangesNothing() {
        startTiered();
        write(PER_SEGMENT + 1);
        store.hold(_ -> true);
        tick();
        electInImage(2);

        store.release();
        tick();

        assertThat(store.objects()).hasSize(2);
        assertThat(outcomes.getLast()).isEqualTo(CopyCommit.Outcome.NOT_LEADER);
        assertThat(remote().isEmpty()).isTrue();
    }

    @Test
    void objectsThatTheCollectorMayHaveDeletedAreUploadedAgain() {
        startTiered();
        write(PER_SEGMENT + 1);
        store.hold(call -> call.key().endsWith(".manifest"));
        tick();
        image = image.apply(claim(7));
        store.objects().clear();

        store.release();
        time.advance(5_000);

        assertThat(outcomes).contains(CopyCommit.Outcome.OLD_GENERATION);
        assertThat(copied(remote())).isEqualTo(written(0, PER_SEGMENT));
    }

    @Test
    void closingDuringAnUploadCommitsNothing() {
        startTiered();
        write(PER_SEGMENT + 1);
        store.hold(_ -> true);
        tick();

        copier().close();
        time.settle();
        store.release();
        time.advance(10_000);

        assertThat(remote().isEmpty()).isTrue();
    }

    @Test
    @Tag("slow")
    void manyPartitionsShareFewCommitsAndTheConcurrency() {
        // Given
        log = log.withTiering(new TieringSettings(true, 0, -1));
        start(300);
        partitions.forEach(partition -> write(partition, Batches.of(nowMs(), "one")));
        store.hold(_ -> true);
        tick();
        int inFlight = store.heldCount();

        // When
        store.release();
        time.settle();

        // Then
        assertThat(inFlight).isEqualTo(10);
        assertThat(partitions).allMatch(partition -> partition.view().remote().endOffset() == 1);
        assertThat(requests.size()).isLessThan(40);
    }

    @Test
    void anIdlePartitionCausesNoRequests() {
        backupIntervalMs = BACKUP_MS;
        startTiered();
        write(PER_SEGMENT + 1);
        time.advance(BACKUP_MS);
        int requestCount = requests.size() + store.calls().size();

        time.advance(3 * UPLOAD_MS);

        assertThat(requests.size() + store.calls().size()).isEqualTo(requestCount);
        assertThat(status().completeMs()).isEqualTo(nowMs());
    }

    @Test
    void aFillingDiskDropsTheOldestUploadedSegmentsAndNoMore() {
        log = log.withTiering(new TieringSettings(true, -1, -1));
        start(1);
        write(4 * PER_SEGMENT + 1);
        tick();

        diskUsedBytes = 7_500 + (long) PER_SEGMENT * BATCH_BYTES;
        tick();

        assertThat(local().startOffset()).isEqualTo(2 * PER_SEGMENT);
        assertThat(partition().view().startOffset()).isZero();
    }

    @Test
    void aFollowersFillingDiskEndsTheLag() {
        // Given
        lagMs = 1_000_000;
        log = log.withTiering(new TieringSettings(true, -1, -1));
        start(1);
        write(2 * PER_SEGMENT + 1);
        int epoch = partition().view().leaderEpoch();
        partition().assign(new Assignment(List.of(SELF, 2), List.of(SELF), SELF, epoch, 1_000, -1));
        time.advance(5_000);
        assertThat(holds.disks().requests(SELF)).containsOnlyKeys(2);

        for (long freeBytes : List.of(9_000L, 1_000L)) {
            // When
            holds.disks().onResponse(2, new FollowerDisks.Response(10_000, freeBytes, List.of()));
            time.advance(5_000);

            // Then
            assertThat(remote().endOffset()).isEqualTo(freeBytes == 9_000 ? 0 : 2 * PER_SEGMENT);
        }
    }

    @Test
    void aFillingDiskEndsTheLagAndDropsNothingElse() {
        lagMs = 1_000_000;
        log = log.withTiering(new TieringSettings(true, -1, -1));
        start(1);
        write(2 * PER_SEGMENT + 1);

        diskUsedBytes = 10_000;
        time.advance(5_000);

        assertThat(remote().endOffset()).isEqualTo(2 * PER_SEGMENT);
        assertThat(local().startOffset()).isEqualTo(2 * PER_SEGMENT);
    }
}
