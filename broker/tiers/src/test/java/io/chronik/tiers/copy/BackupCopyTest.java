package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings.CompactionSettings;
import io.chronik.log.config.LogSettings.TieringSettings;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.RemoteLog.Mode;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.upkeep.UpkeepSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Copies that are only for a restore.
class BackupCopyTest extends CopyingNode {
    private static final long DELETE_RETENTION_MS = 200_000;

    /// The other replica never reports, so a tombstone waits six more periods for it.
    private static final long PURGED_AFTER_MS = 7 * DELETE_RETENTION_MS + TICK_MS;

    private static final long DUE_MS = BACKUP_MS / 2 + TICK_MS;

    private void startCompacted(long slackBytes) {
        sizes = new CopySettings.Sizes(1 << 20, 2 * BATCH_BYTES, 3, slackBytes);
        log = TestSettings.compacted(PER_SEGMENT * BATCH_BYTES)
                .withCompaction(new CompactionSettings(true, 0, Long.MAX_VALUE, 0, DELETE_RETENTION_MS));
        startWithBackup();
    }

    private void put(String key, @Nullable String value) {
        byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        write(
                partition(),
                MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord(nowMs(), key.getBytes(StandardCharsets.UTF_8), bytes)));
    }

    private void overwrite(int times) {
        for (int i = 0; i < times; i++) put("hot", "new");
    }

    private void compact() {
        compact(partition().compaction().prepare(Long.MAX_VALUE).orElseThrow());
    }

    private void compact(Compaction compaction) {
        compaction.run();
        partition().compaction().complete(compaction);
    }

    private List<String> localRecords() throws IOException {
        return TestLogs.readAll(local(), local().startOffset());
    }

    @Test
    void recordsAreCopiedAfterHalfTheInterval() {
        // Given
        startWithBackup();
        long emptyMs = nowMs();
        write(2 * PER_SEGMENT);
        time.advance(BACKUP_MS / 2);
        UploadStatus waiting = status();

        // When
        tick();

        // Then
        assertThat(waiting.completeMs()).isEqualTo(emptyMs);
        assertThat(waiting.pendingSinceMs()).isEqualTo(emptyMs + TICK_MS);
        assertThat(waiting.pendingBytes()).isEqualTo(2L * PER_SEGMENT * BATCH_BYTES);
        assertThat(remote().mode()).isEqualTo(Mode.BACKUP);
        assertThat(copied(remote())).isEqualTo(written(0, 2 * PER_SEGMENT));
        assertThat(status().completeMs()).isEqualTo(nowMs());
    }

    @Test
    void underLoadTheCopyIsCompleteAsFarAsItSaysAndWithinTheInterval() {
        startWithBackup();
        TreeMap<Long, Long> endOffsetsByTime = new TreeMap<>(Map.of(0L, 0L));

        for (int i = 0; i < 200; i++) {
            time.advance(300);
            write(1);
            endOffsetsByTime.put(nowMs(), local().endOffset());
            store.hold(_ -> true);
            time.advance(700);

            long completeMs = status().completeMs();
            assertThat(remote().endOffset())
                    .isGreaterThanOrEqualTo(
                            endOffsetsByTime.floorEntry(completeMs).getValue());
            store.release();
            time.settle();
            assertThat(nowMs() - status().completeMs()).isLessThanOrEqualTo(DUE_MS);
        }
    }

    @Test
    void anOpenTransactionHoldsTheCompleteTimeBack() {
        startWithBackup();
        time.advance(5_000);
        long beforeMs = nowMs();
        writeInTransaction(7, 0);
        write(1);

        time.advance(3 * BACKUP_MS);

        assertThat(status().completeMs()).isEqualTo(beforeMs);
    }

    @Test
    void hurryingCopiesAtOnce() {
        startWithBackup();
        write(1);
        tick();

        copier().hurry(nowMs());
        time.settle();

        assertThat(remote().endOffset()).isEqualTo(1);
        assertThat(status().completeMs()).isEqualTo(nowMs());
    }

    @Test
    void theStartMovesOnlyTogetherWithTheRecordsThatWereWrittenBefore() {
        // Given
        startWithBackup();
        write(6);
        time.advance(DUE_MS);
        write(2);

        // When
        partition().retention().deleteRecordsBefore(5);
        time.advance(DUE_MS);

        // Then
        assertThat(history)
                .extracting(RemoteLog::startOffset, RemoteLog::endOffset)
                .containsExactly(tuple(0L, 6L), tuple(5L, 8L));
    }

    @Test
    void deletedRecordsLeaveAnIdleCopy() {
        startWithBackup();
        write(6);
        time.advance(DUE_MS);

        partition().retention().deleteRecordsBefore(5);
        tick();

        assertThat(copied(remote())).isEqualTo(written(5, 6));
    }

    @Test
    void theCopyOfAnotherLogIsReplacedAndNeverContinued() {
        // Given
        startWithBackup();
        write(6);
        time.advance(DUE_MS);
        RemoteLog own = remote();
        store.objects().clear();
        write(1);
        mayWrite = false;
        setRemote(withLastEpoch(own, 99));
        tick();
        long completeMs = status().completeMs();

        // When
        mayWrite = true;
        tick();

        // Then
        assertThat(completeMs).isEqualTo(-1);
        assertThat(copied(remote())).isEqualTo(written(0, 7));
    }

    @Test
    void aBackupBecomesTheTieredCopy() {
        startWithBackup();
        write(6);
        time.advance(DUE_MS);
        RemoteLog backup = remote();

        configure(log.withTiering(new TieringSettings(true, -1, 0)));
        tick();

        assertThat(remote().mode()).isEqualTo(Mode.TIERED);
        assertThat(remote().manifest()).isEqualTo(backup.manifest());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyThatDiffersFromTheLogIsNeverServed(boolean isCompacted) {
        startWithBackup();
        write(6);
        time.advance(DUE_MS);
        mayWrite = false;
        setRemote(isCompacted ? RemoteLogs.asCompacted(remote()) : withLastEpoch(remote(), 99));

        configure(log.withTiering(new TieringSettings(true, -1, 0)));
        tick();

        assertThat(remote().mode()).isEqualTo(Mode.TIERED);
        assertThat(remote().endOffset()).isZero();
    }

    @Test
    void switchingBackupOffEmptiesTheCopy() {
        startWithBackup();
        write(6);
        time.advance(DUE_MS);

        backupIntervalMs = -1;
        restartCopier();
        tick();

        assertThat(remote().manifest()).isEmpty();
        assertThat(copier().status()).isEmpty();
    }

    @Test
    void aCopyThatIsBeingLoadedIsLeftAlone() {
        startWithBackup();
        write(6);
        time.advance(DUE_MS);
        setRemote(withLastEpoch(remote(), 99).withMode(Mode.LOADING));
        RemoteLog loading = remote();

        time.advance(BACKUP_MS);

        assertThat(remote()).isEqualTo(loading);
    }

    @Test
    void aBloatedCopyIsReplacedInOneCommit() throws IOException {
        // Given
        startCompacted(0);
        put("cold", "old");
        overwrite(10 * PER_SEGMENT);
        time.advance(DUE_MS);
        RemoteLog bloated = remote();

        // When
        compact();
        time.advance(TASK_MS);

        // Then
        assertThat(history).containsExactly(bloated, remote());
        assertThat(copied(remote())).isEqualTo(localRecords()).hasSizeLessThan(2 * PER_SEGMENT);
        assertThat(remote().compacted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {DELETE_RETENTION_MS, Long.MAX_VALUE})
    void aKeyWhoseTombstoneWasNeverCopiedDoesNotStayInTheCopy(long laterRetentionMs) throws IOException {
        // Given
        startCompacted(1 << 20);
        put("gone", "old");
        time.advance(DUE_MS);
        mayWrite = false;
        put("gone", null);
        overwrite(2 * PER_SEGMENT);
        compact();
        time.advance(PURGED_AFTER_MS);
        overwrite(2 * PER_SEGMENT);
        compact();
        configure(log.withCompaction(new CompactionSettings(true, 0, Long.MAX_VALUE, 0, laterRetentionMs)));

        // When
        mayWrite = true;
        tick();

        // Then
        assertThat(copied(remote())).isEqualTo(localRecords()).allMatch(record -> record.endsWith("=new"));
        assertThat(history).noneMatch(RemoteLog::isEmpty);
    }

    @Test
    void aCompactedCopyThatIsOlderThanTheTombstonesGoesOnAfterDeleteRecords() {
        // Given
        startCompacted(1 << 20);
        overwrite(2);
        time.advance(DUE_MS);
        mayWrite = false;
        overwrite(1);
        partition().retention().deleteRecordsBefore(1);
        time.advance(DELETE_RETENTION_MS);

        // When
        mayWrite = true;
        tick();

        // Then
        assertThat(remote().startOffset()).isEqualTo(1);
        assertThat(remote().endOffset()).isEqualTo(3);
    }

    @Test
    void aKeyWhoseTombstoneIsPurgedDuringAnUploadDoesNotStayInTheCopy() {
        // Given
        startCompacted(1 << 20);
        put("gone", "old");
        time.advance(DUE_MS);
        for (int i = 0; i < 2 * PER_SEGMENT; i++) put("key " + i, "new");
        put("gone", null);
        for (int i = 0; i < 2 * PER_SEGMENT; i++) put("later " + i, "new");
        store.hold(_ -> true);
        time.advance(DUE_MS);

        // When
        configure(log.withCompaction(new CompactionSettings(true, 0, Long.MAX_VALUE, 0, 1)));
        compact();
        time.advance(TICK_MS);
        compact();
        store.release();
        time.advance(DUE_MS);

        // Then
        assertThat(remote().endOffset()).isEqualTo(local().endOffset());
        assertThat(copied(remote())).allMatch(record -> record.endsWith("=new"));
    }

    @Test
    void aCompactedLogThatWasIdleIsAppendedTo() {
        startCompacted(1 << 20);
        overwrite(3 * PER_SEGMENT);
        time.advance(DUE_MS);
        compact();
        RemoteSegment first = segments(remote()).getFirst();
        time.advance(2 * DELETE_RETENTION_MS);

        overwrite(1);
        time.advance(DUE_MS);

        assertThat(segments(remote())).startsWith(first);
        assertThat(remote().endOffset()).isEqualTo(local().endOffset());
    }

    @Test
    void aCompactionBetweenTheScanAndTheWriteFailsOnlyThatUpload() throws IOException {
        // Given
        startCompacted(1 << 20);
        overwrite(3 * PER_SEGMENT);
        store.hold(_ -> true);
        time.advance(DUE_MS);
        compact();

        // When
        store.release();
        time.settle();
        Optional<String> failure = status().failure();
        time.advance(5_000);

        // Then
        assertThat(failure.orElseThrow()).contains("the log changed at offset 0");
        assertThat(reportedFailures).isEmpty();
        assertThat(copied(remote())).isEqualTo(localRecords());
    }

    @Test
    void aTombstoneThatVanishesDuringAnUploadAbandonsIt() throws IOException {
        // Given: the first segment, with the old value, is in the store, and the second is on its way.
        startCompacted(1 << 20);
        put("gone", "old");
        for (int i = 0; i < 3 * PER_SEGMENT; i++) put("cold " + i, "new");
        put("gone", null);
        overwrite(2 * PER_SEGMENT);
        store.hold(_ -> store.objects().size() == 1);
        time.advance(DUE_MS);
        compact();
        time.advance(PURGED_AFTER_MS);
        overwrite(2 * PER_SEGMENT);
        compact();

        // When
        store.release();
        time.advance(DUE_MS);

        // Then
        assertThat(copied(remote())).isEqualTo(localRecords());
        assertThat(history).allSatisfy(copy -> assertThat(copied(copy)).doesNotContain("0=old"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCutIsMissedIfCompactionHasUsedATransactionThatWasOpenThere(boolean compacts) {
        // Given
        startCompacted(0);
        put("k", "committed");
        for (int i = 0; i < 3 * PER_SEGMENT; i++) writeInTransaction(7, i);
        long markOffset = local().endOffset();
        mayWrite = false;
        var _ = copier().mark(1, _ -> true);
        tick();

        // When
        endTransaction(7, false);
        if (compacts) compact();
        assertThat(local().cleanEndOffset()).isLessThanOrEqualTo(markOffset);
        mayWrite = true;
        time.advance(DUE_MS);

        // Then
        var marks = copier().marks(List.of(1L));
        time.settle();
        List<RemoteLog> reached =
                marks.join().stream().flatMap(mark -> mark.log().stream()).toList();
        assertThat(reached)
                .hasSize(compacts ? 0 : 1)
                .allMatch(cut -> copied(cut).contains("0=committed"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anErasedValueLeavesTheCopyAtItsMaximumAgeAlsoUnderANewLeader(boolean isWritten) {
        // Given
        upkeep = new UpkeepSettings(Long.MAX_VALUE, 0, 0, 3);
        startCompacted(1 << 20);
        put("leaver", "secret");
        time.advance(DUE_MS);
        put("leaver", null);
        for (int i = 0; i < 2 * PER_SEGMENT; i++) put("key " + i, "new");
        time.advance(DUE_MS);
        compact();

        for (int generation = 6; generation <= 8; generation++) {
            assertThat(copied(remote())).contains("0=secret");

            // When
            image = image.apply(claim(generation));
            restartCopier();
            if (isWritten) overwrite(1);
            time.advance(2 * DUE_MS);
        }

        // Then
        assertThat(copied(remote())).startsWith("1=null", "2=new");
        RemoteLog rewritten = remote();
        image = image.apply(claim(20));
        time.advance(2 * DUE_MS);
        assertThat(remote()).isEqualTo(rewritten);
    }

    static LongStream seeds() {
        return LongStream.range(0, 4L * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCopyThatHasCaughtUpHasTheKeysOfTheLog(long seed) {
        Random random = new Random(seed);
        startCompacted(random.nextBoolean() ? 0 : 1 << 20);
        List<String> keysByOffset = new ArrayList<>();
        Set<String> live = new TreeSet<>();

        for (int step = 0; step < 120; step++) {
            switch (random.nextInt(12)) {
                case 0 -> store.hold(_ -> random.nextInt(3) == 0);
                case 1 -> mayWrite = random.nextBoolean();
                case 2, 3 -> store.release();
                case 4 -> restartCopier();
                case 5, 6, 7 -> partition().compaction().prepare(Long.MAX_VALUE).ifPresent(this::compact);
                default -> {
                    for (int i = 0; i < PER_SEGMENT; i++) {
                        String key = "key " + random.nextInt(30);
                        keysByOffset.add(key);
                        if (!live.remove(key)) live.add(key);
                        put(key, live.contains(key) ? "value" : null);
                    }
                }
            }
            time.advance(random.nextInt(5) == 0 ? DELETE_RETENTION_MS : random.nextLong(DUE_MS));

            if (remote().endOffset() == local().endOffset())
                assertThat(copiedKeys(keysByOffset)).isEqualTo(live);
        }

        assertThat(history).isNotEmpty();
    }

    private Set<String> copiedKeys(List<String> keysByOffset) {
        Set<String> keys = new TreeSet<>();
        for (String record : copied(remote())) {
            String key = keysByOffset.get(Integer.parseInt(record.substring(0, record.indexOf('='))));
            if (record.endsWith("=value")) keys.add(key);
            else keys.remove(key);
        }
        return keys;
    }

    private static RemoteLog withLastEpoch(RemoteLog log, int lastEpoch) {
        return new RemoteLog(
                log.version(),
                log.mode(),
                log.startOffset(),
                log.endOffset(),
                lastEpoch,
                log.sizeBytes(),
                log.newestMs(),
                log.manifest(),
                log.open(),
                log.cut(),
                log.compacted(),
                log.copiedMs());
    }
}
