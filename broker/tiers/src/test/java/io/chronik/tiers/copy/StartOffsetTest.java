package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.config.LogSettings.RetentionSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.RemoteLog.Mode;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What moves the start offset of a served copy: total retention, DeleteRecords, and switching tiering on and off.
class StartOffsetTest extends CopyingNode {
    private static final long SEGMENT_BYTES = (long) PER_SEGMENT * BATCH_BYTES;

    /// Three segments, written 100 s apart, are only in the store. One record is only local.
    private void tierThreeSegments() {
        startTiered();
        for (int i = 0; i < 3; i++) {
            write(PER_SEGMENT);
            time.advance(100_000);
        }
        write(1);
        tick();
        applyLocalRetention();
        tick();
    }

    private void retain(long ms, long bytes) {
        configure(log.withRetention(new RetentionSettings(true, ms, bytes)));
    }

    @Test
    void tieringBeginsAtTheLocalStartWithoutTheStore() {
        mayWrite = false;
        start(1);
        write(6);
        partition().retention().deleteRecordsBefore(3);

        configure(log.withTiering(new TieringSettings(true, -1, -1)));
        tick();

        assertThat(remote().mode()).isEqualTo(Mode.TIERED);
        assertThat(remote().startOffset()).isEqualTo(3);
        assertThat(store.calls()).isEmpty();
    }

    @Test
    void aDelayedCommitOfEarlierTieringBringsNoDeletedRecordsBack() {
        // Given a commit that is still on its way when tiering is switched off
        losesRequest = () -> true;
        startTiered();
        write(6);
        tick();
        CopyCommit delayed = requests.getFirst();
        configure(log.withTiering(TieringSettings.OFF));

        // When
        var inDoubt = partition().retention().deleteRecordsBefore(3);
        losesRequest = () -> false;
        time.advance(TASK_MS);
        var retried = partition().retention().deleteRecordsBefore(3);
        configure(log.withTiering(new TieringSettings(true, -1, -1)));

        // Then
        assertThat(inDoubt).isNotInstanceOf(DeleteRecordsResult.Deleted.class);
        assertThat(retried).isEqualTo(new DeleteRecordsResult.Deleted(3));
        assertThat(delayed.decide(image).commands()).isEmpty();
    }

    @Test
    void aPlanOfEarlierTieringBringsNoDeletedRecordsBack() {
        // Given
        start(1);
        write(6);
        TieringSettings tiering = new TieringSettings(true, -1, -1);
        configure(log.withTiering(tiering));

        // When
        meanwhile = () -> {
            meanwhile = () -> {};
            configure(log.withTiering(TieringSettings.OFF));
            assertThat(partition().retention().deleteRecordsBefore(3)).isEqualTo(new DeleteRecordsResult.Deleted(3));
            configure(log.withTiering(tiering));
        };
        time.advance(2 * TICK_MS);

        // Then
        assertThat(history).isNotEmpty().allMatch(copy -> copy.startOffset() == 3);
    }

    @Test
    void retentionByTimeRemovesTheOldSegments() {
        tierThreeSegments();

        retain(150_000, -1);
        tick();

        assertThat(copied(remote())).isEqualTo(written(2 * PER_SEGMENT, 3 * PER_SEGMENT));
        assertThat(remote().sizeBytes()).isEqualTo(SEGMENT_BYTES);
    }

    @Test
    void retentionBySizeCountsEachRecordOnceOverBothTiers() {
        tierThreeSegments();

        retain(-1, 2 * SEGMENT_BYTES + BATCH_BYTES);
        tick();

        assertThat(remote().startOffset()).isEqualTo(PER_SEGMENT);
    }

    @Test
    void aNewLeaderReadsTheManifestForRetention() {
        tierThreeSegments();
        mayWrite = false;
        retain(250_000, -1);

        restartCopier();

        assertThat(remote().startOffset()).isEqualTo(PER_SEGMENT);
    }

    @Test
    void retentionStopsAtTheLocalStart() {
        startTiered();
        write(3 * PER_SEGMENT + 1);
        tick();
        partition().retention().deleteOldSegments(PER_SEGMENT);

        retain(1_000, -1);
        time.advance(2 * TASK_MS);

        assertThat(remote().startOffset()).isEqualTo(PER_SEGMENT);
    }

    @Test
    void withoutTheStoreTheCopyExpiresOnlyAsAWhole() {
        // Given
        tierThreeSegments();
        store.fail(Kind.UNREACHABLE);
        mayWrite = false;
        retain(150_000, -1);
        restartCopier();
        time.advance(10_000);
        long whilePartlyExpired = remote().startOffset();

        // When
        time.advance(200_000);
        applyLocalRetention();
        tick();

        // Then
        assertThat(whilePartlyExpired).isZero();
        assertThat(remote().isEmpty()).isTrue();
        assertThat(remote().startOffset()).isEqualTo(3 * PER_SEGMENT + 1);
    }

    @Test
    void aHoleAfterRecordsThatAreKeptBecomesAGap() {
        // Given: retention was short while the store was down, and this leader saw only the result.
        tierThreeSegments();
        copier().close();
        write(PER_SEGMENT - 1);
        time.advance(100_000);
        write(1);
        retain(50_000, -1);
        applyLocalRetention();
        retain(-1, -1);

        // When
        restartCopier();

        // Then
        assertThat(copied(remote()))
                .startsWith(written(0, 3 * PER_SEGMENT).toArray(String[]::new))
                .endsWith(written(4 * PER_SEGMENT, 4 * PER_SEGMENT + 1).getFirst())
                .hasSize(3 * PER_SEGMENT + 1);
    }

    @Test
    void deleteRecordsDoesNotWaitForAnUploadWhichThenKeepsTheNewStart() {
        // Given
        tierThreeSegments();
        write(PER_SEGMENT);
        store.hold(_ -> true);
        tick();

        // When
        CompletableFuture<Long> deleted = copier().deleteRecords(partition().tiering(), 6);
        time.settle();
        boolean wasDone = deleted.isDone();
        store.release();
        time.settle();

        // Then
        assertThat(wasDone).isTrue();
        assertThat(deleted).isCompletedWithValue(6L);
        assertThat(copied(remote())).isEqualTo(written(6, 4 * PER_SEGMENT));
        assertThat(remote().sizeBytes()).isEqualTo(3 * SEGMENT_BYTES);
        assertThat(store.objects().keySet())
                .filteredOn(key -> key.endsWith(".segment"))
                .hasSize(4);
    }

    @Test
    void anUploadDoesNotReviveThePagesOfACopyThatWasEmptiedMeanwhile() {
        // Given
        tierThreeSegments();
        write(PER_SEGMENT);
        store.hold(_ -> true);
        tick();
        var _ = copier().deleteRecords(partition().tiering(), 3 * PER_SEGMENT + 1);
        time.settle();

        // When: the collector has taken what the empty copy does not need.
        store.objects().clear();
        store.release();
        tick();

        // Then
        assertThat(copied(remote())).isEqualTo(written(3 * PER_SEGMENT + 1, 4 * PER_SEGMENT));
    }

    @Test
    void deleteRecordsBeforeTheFirstTickCreatesTheTieredRecord() {
        start(1);
        write(3);
        configure(log.withTiering(new TieringSettings(true, -1, -1)));

        CompletableFuture<Long> deleted = copier().deleteRecords(partition().tiering(), 2);
        time.settle();

        assertThat(deleted).isCompletedWithValue(2L);
        assertThat(history.getFirst().mode()).isEqualTo(Mode.TIERED);
        assertThat(partition().view().startOffset()).isEqualTo(2);
    }

    @Test
    void deleteRecordsFailsWhenTheLeadershipEndsBeforeItsCommit() {
        tierThreeSegments();
        losesRequest = () -> true;
        CompletableFuture<Long> deleted = copier().deleteRecords(partition().tiering(), 2);
        tick();

        elect(2);
        tick();

        assertThat(deleted.exceptionNow()).isInstanceOf(NotLeaderOrFollowerException.class);
        assertThat(copier().status()).isEmpty();
    }

    @Test
    void switchingOffWithDeletionKeepsOnlyTheLocalLog() {
        tierThreeSegments();

        deleteOnDisable = true;
        configure(log.withTiering(TieringSettings.OFF));
        tick();
        followFrom(0);
        Mode whileAFollowerHasDeletedRecords = remote().mode();
        followFrom(3 * PER_SEGMENT);

        assertThat(whileAFollowerHasDeletedRecords).isEqualTo(Mode.RESTORED);
        assertThat(remote().mode()).isEqualTo(Mode.BACKUP);
        assertThat(remote().isEmpty()).isTrue();
        assertThat(partition().view().startOffset()).isEqualTo(3 * PER_SEGMENT);
    }

    @Test
    void switchingOffWithoutDeletionServesTheCopyUntilItExpires() {
        // Given
        tierThreeSegments();
        configure(log.withTiering(TieringSettings.OFF));
        time.advance(2 * UPLOAD_MS);
        RemoteLog switchedOff = remote();

        // When
        retain(2 * UPLOAD_MS + 50_000, -1);
        tick();
        followFrom(3 * PER_SEGMENT);

        // Then
        assertThat(switchedOff.mode()).isEqualTo(Mode.RESTORED);
        assertThat(copied(switchedOff)).isEqualTo(written(0, 3 * PER_SEGMENT));
        assertThat(remote().mode()).isEqualTo(Mode.BACKUP);
        assertThat(partition().view().startOffset()).isEqualTo(3 * PER_SEGMENT);
    }

    @Test
    void switchingOnAgainContinuesTheCopy() {
        tierThreeSegments();
        configure(log.withTiering(TieringSettings.OFF));
        write(PER_SEGMENT);
        tick();

        configure(log.withTiering(new TieringSettings(true, -1, 0)));
        tick();

        assertThat(remote().mode()).isEqualTo(Mode.TIERED);
        assertThat(copied(remote())).isEqualTo(written(0, local().endOffset()));
    }

    static LongStream seeds() {
        return LongStream.range(0, 8L * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void underRandomFaultsOnlyDeletedRecordsAreMissing(long seed) {
        // Given
        Random random = new Random(seed);
        startTiered();
        losesRequest = () -> random.nextInt(8) == 0;
        losesResponse = () -> random.nextInt(8) == 0;
        long deletedOffset = 0;

        // When
        for (int step = 0; step < 150; step++) {
            switch (random.nextInt(14)) {
                case 0 -> store.fail(Kind.TIMEOUT, _ -> random.nextBoolean());
                case 1 -> store.failAfterEffect(Kind.TIMEOUT, _ -> random.nextInt(4) == 0);
                case 2 -> store.hold(_ -> random.nextBoolean());
                case 3, 4 -> heal();
                case 5 -> elect(SELF);
                case 6 -> restartCopier();
                case 7 -> applyLocalRetention();
                case 8 -> {
                    deletedOffset += random.nextLong(local().endOffset() - deletedOffset + 1) / (1 + random.nextInt(4));
                    var _ = copier().deleteRecords(partition().tiering(), deletedOffset);
                }
                default -> write(random.nextInt(2 * PER_SEGMENT));
            }
            time.advance(random.nextInt(3_000));
            assertThat(local().startOffset()).isLessThanOrEqualTo(remote().endOffset());
            assertThat(remote().startOffset()).isLessThanOrEqualTo(deletedOffset);
        }
        heal();
        time.advance(2 * UPLOAD_MS);

        // Then
        assertThat(outcomes).doesNotContain(CopyCommit.Outcome.INVALID);
        assertThat(remote().endOffset()).isEqualTo(local().endOffset());
        for (RemoteLog copy : history)
            assertThat(copied(copy)).isEqualTo(written(copy.startOffset(), copy.endOffset()));
    }

    private void heal() {
        store.heal();
        store.release();
    }
}
