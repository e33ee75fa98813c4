package io.chronik.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.StartSnapshot;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.sync.CommitJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Damages one of two equal logs, and repairs it from the other.
class SegmentRepairTest {
    private static final int BATCHES = 60;
    private static final TopicIdPartition OTHER_ID = new TopicIdPartition(TestLogs.ID.topicId(), 4, "orders");
    private static final long NOW_MS = 6_000;
    private static final long MUCH_LATER_MS = 1L << 40;
    private static final LogSettings PLAIN = TestSettings.segmentBytes(2_000);
    private static final LogSettings COMPACTED = TestSettings.compacted(2_000);

    private static final class Replica {
        final SimulatedDisk disk = new SimulatedDisk();
        final TestLogs logs = new TestLogs(disk, Path.of("/data"));
        final LogSettings settings;
        PartitionLog log;

        Replica(LogSettings settings) {
            this.settings = settings;
            this.log = logs.open(settings);
        }

        /// Batches of one size, with two records each and four leader epochs.
        Replica filled() throws IOException {
            for (int i = 0; i < BATCHES; i++)
                log.appendAsLeader(batch(i), 1 + i / 16, PartitionLog.Origin.CLIENT, NOW_MS);
            TestLogs.sync(log);
            return this;
        }

        void append(MemoryRecords records) {
            assertThat(log.appendAsLeader(records, 5, PartitionLog.Origin.CLIENT, NOW_MS))
                    .isInstanceOf(AppendResult.Appended.class);
        }

        void restart() {
            disk.kill();
            logs.failure.set(null);
            log = logs.open(settings);
        }

        List<Path> files(String suffix) {
            return disk.list(logs.directory()).stream()
                    .filter(name -> name.endsWith(suffix))
                    .map(logs.directory()::resolve)
                    .toList();
        }

        void checkpoint() {
            log.retention().deleteOldSegments(0, NOW_MS);
        }

        void flipAt(long offset) {
            flip(offset, 40, 1);
        }

        void flipBaseOffset(long offset, int bits) {
            flip(offset, Long.BYTES - 1, bits);
        }

        /// The batch at `offset` of the first segment claims the offsets of the one before it, behind two destroyed
        /// headers.
        void lowerBaseOffsetBehindLostHeaders(long offset) {
            int sizeBytes = batch(0).sizeInBytes();
            int position = (int) (offset / 2 * sizeBytes);
            disk.corrupt(logs.segment(0), position + Long.BYTES - 1, (int) (offset ^ (offset - 2)));
            for (int before = 1; before <= 2; before++)
                disk.corrupt(logs.segment(0), position - before * sizeBytes + BatchHeader.MAGIC_AT, 0x40);
        }

        private void flip(long offset, int at, int bits) {
            LogState state = (LogState) log.view();
            Path file = state.segments().get(state.indexOf(offset)).file().path();
            try (LogSlice slice = state.read(offset, Long.MAX_VALUE, 0, true)) {
                disk.corrupt(file, (int) slice.filePosition() + at, bits);
            }
        }

        void compact(long nowMs) throws IOException {
            TestLogs.sync(log);
            Compaction compaction = log.compaction()
                    .prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs)
                    .orElseThrow();
            compaction.run();
            log.compaction().complete(compaction);
        }

        void scrub() {
            for (long offset = 0; offset < log.view().endOffset(); )
                offset = log.view()
                        .verify(offset, Long.MAX_VALUE, 700, (_, _) -> {})
                        .nextOffset();
            log.repair().healCheckpoints();
        }

        PatchSource asSource() {
            return new PatchSource(
                    System.identityHashCode(this), Optional.of(log.view().compactionLevel()));
        }

        void repairFrom(Replica peer, long nowMs) throws IOException {
            scrub();
            for (int round = 0; round < 10 && log.view().damaged(); round++) {
                try (SegmentRepair repair = prepare()) {
                    for (DamagedRange range : repair.ranges()) {
                        for (long offset = Math.max(log.view().startOffset(), range.fromOffset());
                                offset < range.toOffset(); ) {
                            Patch patch = Patch.read(peer.log.view(), offset, range.toOffset(), 500);
                            repair.add(patch, peer.asSource());
                            offset = patch.toOffset();
                        }
                    }
                    complete(repair, nowMs);
                }
            }
        }

        SegmentRepair prepare() {
            return log.repair().prepare(log.view().damage().getFirst()).orElseThrow();
        }

        void complete(SegmentRepair repair, long nowMs) throws IOException {
            repair.finish();
            log.repair().complete(repair, log.view().endOffset(), nowMs);
        }

        List<String> values() throws IOException {
            return TestLogs.readAll(log.view(), log.view().startOffset());
        }

        /// Whatever is served is what `peer` serves.
        void assertServesOnly(Replica peer) throws IOException {
            for (long offset = 0; offset < log.view().endOffset(); offset++) {
                try {
                    assertThat(Patch.read(log.view(), offset, Long.MAX_VALUE, 0))
                            .isEqualTo(Patch.read(peer.log.view(), offset, Long.MAX_VALUE, 0));
                } catch (LogDamaged reported) {
                    assertThat(log.view().damaged()).isTrue();
                }
            }
        }

        void assertEquals(Replica peer) throws IOException {
            assertThat(values()).isEqualTo(peer.values());
            assertThat(log.view().epochs()).isEqualTo(peer.log.view().epochs());
            assertThat(log.view().producers()).isEqualTo(peer.log.view().producers());
        }
    }

    private static MemoryRecords batch(int number) {
        return Batches.idempotent(number / 3, 0, 2 * (number % 3), "a" + (100 + number), "b" + (100 + number));
    }

    enum Fault {
        FLIP,
        ZEROS,
        MISPLACED,
        CUT,
        LAST_BYTE_CUT,
        MISSING;

        void apply(SimulatedDisk disk, Path file) {
            byte[] bytes = disk.content(file);
            switch (this) {
                case FLIP -> bytes[300] ^= 4;
                case ZEROS -> Arrays.fill(bytes, 200, 1_100, (byte) 0);
                case MISPLACED -> System.arraycopy(bytes, 130 + 6 * batch(0).sizeInBytes(), bytes, 130, 400);
                case CUT -> bytes = Arrays.copyOf(bytes, 555);
                case LAST_BYTE_CUT -> bytes = Arrays.copyOf(bytes, bytes.length - 1);
                case MISSING -> {}
            }
            if (this == MISSING) disk.remove(file);
            else disk.replace(file, bytes);
        }
    }

    @ParameterizedTest
    @EnumSource
    void damageInAnySegmentIsNeverServedAndIsRepaired(Fault fault) throws IOException {
        Replica peer = new Replica(TestSettings.segmentBytes(1_300)).filled();
        for (int variant = 0; variant < 24; variant++) {
            // Given
            Replica own = new Replica(variant < 12 ? PLAIN : COMPACTED).filled();
            own.checkpoint();
            fault.apply(own.disk, own.files(".log").get(variant % 3));
            if (variant % 4 > 1) own.files("index").forEach(own.disk::remove);
            if (variant % 4 > 2)
                Stream.of(".snapshot", OffsetCheckpoints.LEADER_EPOCHS)
                        .flatMap(name -> own.files(name).stream())
                        .forEach(own.disk::remove);
            if (variant % 4 > 0) own.restart();

            // When
            own.assertServesOnly(peer);
            own.repairFrom(peer, NOW_MS);

            // Then
            own.assertEquals(peer);
            own.restart();
            own.assertEquals(peer);
        }
    }

    @Test
    void everyFlippedHeaderBitIsFoundByALaterReadEvenNextToAGap() throws IOException {
        Replica peer = withGaps();
        for (int bit = 0; bit < 8 * BatchHeader.ATTRIBUTES_AT; bit++) {
            // Given
            Replica own = withGaps();
            own.values();

            // When
            own.disk.corrupt(own.logs.segment(0), (1 + bit % 2) * batch(0).sizeInBytes() + bit / 8, 1 << bit % 8);

            // Then
            assertThatThrownBy(own::values, "bit " + bit).isInstanceOf(LogDamaged.class);
            own.assertServesOnly(peer);
        }
    }

    private static Replica withGaps() throws IOException {
        Replica replica = new Replica(PLAIN);
        for (int offset : new int[] {0, 2, 16, 32, 34}) {
            MemoryRecords records = batch(offset);
            BatchHeader.assign(records.buffer(), offset, 1);
            replica.log.appendAsFollower(records, NOW_MS);
        }
        TestLogs.sync(replica.log);
        return replica;
    }

    @Test
    void gapsThatAFollowerCopiedAreNoDamage() throws IOException {
        Replica own = withGaps();
        own.restart();
        own.assertEquals(withGaps());
    }

    @Test
    void aCompactedLogEndsAtWritesThatAPowerCutLost() throws IOException {
        // Given
        Replica own = new Replica(COMPACTED).filled();
        own.files("checkpoint").forEach(own.disk::remove);
        own.disk.replace(
                own.logs.segment(0), Arrays.copyOf(own.disk.content(own.logs.segment(0)), 5 * batch(0).sizeInBytes()));

        // When
        own.restart();

        // Then
        assertThat(own.log.view().endOffset()).isEqualTo(10);
    }

    @Test
    void theLogStartNeverRisesBecauseAFileIsGone() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.files("checkpoint").forEach(own.disk::remove);
        own.disk.remove(own.logs.segment(0));

        // When
        own.restart();

        // Then
        assertThat(own.log.view().startOffset()).isZero();
        assertThat(own.log.view().damagedFromOffset()).isZero();
        assertThat(own.log.view().endOffset()).isEqualTo(2 * BATCHES);
    }

    @Test
    void anOlderCopyOfAnyCheckpointChangesNothing() throws IOException {
        for (String name : List.of(
                OffsetCheckpoints.START_OFFSET,
                OffsetCheckpoints.LEADER_EPOCHS,
                LogCheckpoint.FILE,
                ProducerSnapshot.FILE)) {
            // Given
            Replica own = new Replica(PLAIN).filled();
            own.log.advanceStartOffset(2);
            own.checkpoint();
            Path file = own.logs.directory().resolve(name);
            byte[] older = own.disk.content(file);
            own.append(batch(BATCHES));
            TestLogs.sync(own.log);
            own.log.advanceStartOffset(50);
            own.log.retention().deleteOldSegments(50, NOW_MS);
            List<String> values = own.values();

            // When
            own.disk.replace(file, older);
            own.restart();

            // Then
            assertThat(own.values()).as(name).isEqualTo(values);
            assertThat(own.log.view().lastEpoch()).as(name).isEqualTo(5);
        }
    }

    @Test
    void aRestartConfirmsNoDeletionAndNorDoesAFileThatNamesNoPartition() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.log.advanceStartOffset(2);
        own.log.retention().deleteOldSegments(2 * BATCHES, MUCH_LATER_MS);

        // When
        own.restart();

        // Then
        assertThat(own.log.start()).isEqualTo(new LogStart(2 * BATCHES, 2));
        CheckpointFile file =
                new CheckpointFile(own.disk, own.logs.directory().resolve(OffsetCheckpoints.START_OFFSET));
        file.write(List.of("0", file.read().orElseThrow().getLast()), CheckpointFile.Sync.BEFORE_RENAME);
        own.restart();
        assertThat(own.log.start()).isEqualTo(new LogStart(2 * BATCHES, 0));
    }

    @Test
    void theCheckpointsOfAnotherPartitionAreIgnored() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        Replica other = new Replica(PLAIN);
        other.log = other.logs.open(OTHER_ID, PLAIN);
        other.filled().log.advanceStartOffset(50);
        other.checkpoint();
        own.log.advanceStartOffset(2);
        own.checkpoint();
        List<String> values = own.values();
        for (String name : List.of(OffsetCheckpoints.START_OFFSET, LogCheckpoint.FILE)) {
            // When
            own.disk.replace(
                    own.logs.directory().resolve(name),
                    other.disk.content(otherDirectory(other).resolve(name)));
            own.restart();

            // Then
            assertThat(own.values()).isEqualTo(values);
            own.scrub();
        }
    }

    @Test
    void aDirectoryKeepsItsCheckpointsUnderAnotherName() throws IOException {
        Replica own = new Replica(PLAIN).filled();
        own.log.advanceStartOffset(50);
        own.log.close();

        own.disk.rename(own.logs.directory(), otherDirectory(own));

        assertThat(own.logs.open(OTHER_ID, PLAIN).start()).isEqualTo(LogStart.confirmed(50));
    }

    private static Path otherDirectory(Replica replica) {
        return replica.logs
                .directory()
                .resolveSibling(PartitionDirectory.name(OTHER_ID.topicId(), OTHER_ID.partition()));
    }

    @Test
    void anIdleLogRemembersItsDamageWhenItIsOpenedAgain() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.checkpoint();
        own.flipAt(10);
        assertThatThrownBy(own::values).isInstanceOf(LogDamaged.class);

        // When
        own.log.close();
        own.restart();

        // Then
        assertThat(own.log.view().damagedFromOffset()).isEqualTo(10);
    }

    @Test
    void aScrubRewritesEveryOtherFile() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.log.tiering().setUploaded(new Uploaded(50, NOW_MS));
        own.log.advanceStartOffset(50);
        own.log.retention().deleteOldSegments(50, NOW_MS);
        assertThat(own.files(StartSnapshot.FILE)).hasSize(1);
        for (Path file : own.files("")) {
            if (file.toString().endsWith(".log")) continue;
            byte[] before = own.disk.content(file);
            own.disk.corrupt(file, before.length / 2, 1);

            // When
            own.scrub();

            // Then
            assertThat(own.disk.content(file)).as("%s", file).isEqualTo(before);
        }
    }

    @Test
    void aPowerCutAtAnyStepOfARepairLosesNothing() throws IOException {
        Replica peer = new Replica(PLAIN).filled();
        for (int step = 0; ; step++) {
            // Given
            Replica own = new Replica(PLAIN).filled();
            own.flipAt(106);
            own.restart();
            own.checkpoint();
            AtomicInteger left = new AtomicInteger(step);
            own.disk.faults((operation, _) -> {
                if (operation != SimulatedDisk.Operation.READ && left.getAndDecrement() <= 0)
                    throw new IOException("no power");
            });

            // When
            Throwable failure = catchThrowable(() -> own.repairFrom(peer, NOW_MS));
            own.disk.faults(SimulatedDisk.Faults.NONE);
            own.disk.powerCut(new Random(step));
            own.restart();
            own.repairFrom(peer, NOW_MS);

            // Then
            own.assertEquals(peer);
            if (left.get() < 0) continue;
            assertThat(failure).isNull();
            return;
        }
    }

    @Test
    void aLeaderWaitsForBatchesThatItHasNeverSeenUnlessNoneHasThem() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.flipAt(106);
        own.restart();

        // When
        own.log.repair().enable(() -> {});

        // Then
        assertThatThrownBy(() -> own.append(batch(53))).isInstanceOf(LogFailure.class);
        assertThatThrownBy(() -> own.log.view().aborted(0, 2)).isInstanceOf(LogDamaged.class);
        own.log.repair().onNoIntactCopy(own.log.view().damage());
        own.append(batch(BATCHES));
    }

    @Test
    void retentionWaitsForTheRepairOfBatchesWhoseAgeIsUnknown() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (long timeMs : List.of(1L, NOW_MS, 1L)) own.append(Batches.of(timeMs, "v"));
        TestLogs.sync(own.log);
        own.flipAt(1);
        own.restart();
        own.log.repair().enable(() -> {});

        // When
        own.log.retention().deleteOldSegments(3, NOW_MS + PLAIN.retention().ms());

        // Then
        assertThat(own.log.view().startOffset()).isZero();
    }

    @Test
    void aDeletedSegmentThatComesBackErasesNoProducer() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        Path first = own.logs.segment(0);
        byte[] content = own.disk.content(first);
        own.log.tiering().setUploaded(new Uploaded(2 * BATCHES, NOW_MS));
        own.log.advanceStartOffset(2 * BATCHES);
        own.log.retention().deleteOldSegments(2 * BATCHES, NOW_MS);

        // When
        own.disk.open(first, true).close();
        own.disk.replace(first, content);
        own.files(LogCheckpoint.FILE).forEach(own.disk::remove);
        own.restart();

        // Then
        assertThat(own.log.appendAsLeader(batch(0), 5, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Duplicate.class);
    }

    @Test
    void aSecondReadDoesNotBelieveAFlippedFirstEpoch() throws IOException {
        Replica own = new Replica(LogSettings.defaults()).filled();
        own.disk.corrupt(own.logs.segment(0), 12, 1);
        own.restart();

        try (SegmentRepair repair = own.prepare()) {
            assertThat(repair.readAgain(0, 2).isEmpty()).isTrue();
        }
    }

    @Test
    void theStoredEpochsOutweighAFlippedOneWhenAnotherCheckpointIsLost() throws IOException {
        Replica peer = new Replica(PLAIN).filled();
        for (int variant = 0; variant < 6; variant++) {
            // Given
            Replica own = new Replica(PLAIN).filled();
            own.checkpoint();

            // When
            own.disk.corrupt(own.logs.segment(0), 15, 1 << (variant / 2));
            own.files(variant % 2 == 0 ? ProducerSnapshot.FILE : LogCheckpoint.FILE)
                    .forEach(own.disk::remove);
            own.restart();

            // Then
            own.assertServesOnly(peer);
            own.repairFrom(peer, NOW_MS);
            own.assertEquals(peer);
        }
    }

    @Test
    void checkpointsOfALostEndAreNotAppliedToTheRecordsThatReplaceIt() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        own.append(batch(0));
        own.append(batch(3));
        TestLogs.sync(own.log);
        own.checkpoint();
        own.files(LogCheckpoint.FILE).forEach(own.disk::remove);
        Path segment = own.logs.segment(0);
        own.disk.replace(segment, Arrays.copyOf(own.disk.content(segment), batch(0).sizeInBytes()));
        own.restart();

        // When
        own.log.appendAsLeader(batch(6), 6, PartitionLog.Origin.CLIENT, NOW_MS);
        TestLogs.sync(own.log);
        own.restart();

        // Then
        assertThat(own.log.view().epochAt(2)).hasValue(6);
        assertThat(own.log.appendAsLeader(batch(3), 6, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Appended.class);
        assertThat(own.log.appendAsLeader(batch(6), 6, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Duplicate.class);
    }

    @Test
    void aSnapshotOfTruncatedRecordsIsNotAppliedToThoseThatReplaceThem() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        own.append(batch(0));
        own.append(batch(3));
        TestLogs.sync(own.log);
        own.checkpoint();
        Path file = own.logs.directory().resolve(ProducerSnapshot.FILE);
        byte[] older = own.disk.content(file);
        own.log.truncateTo(2);
        own.log.appendAsLeader(batch(6), 6, PartitionLog.Origin.CLIENT, NOW_MS);
        TestLogs.sync(own.log);
        own.checkpoint();

        // When
        own.disk.replace(file, older);
        own.restart();

        // Then
        assertThat(own.log.appendAsLeader(batch(3), 6, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Appended.class);
        assertThat(own.log.appendAsLeader(batch(6), 6, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Duplicate.class);
    }

    @Test
    void aGapBeforeTheLastBatchIsDoubtedUntilSomethingConfirmsIt() throws IOException {
        for (boolean isConfirmed : List.of(false, true)) {
            // Given
            Replica own = new Replica(COMPACTED);
            for (int i = 0; i < 2; i++) own.append(batch(i));
            TestLogs.sync(own.log);
            own.disk.corrupt(own.logs.segment(0), batch(0).sizeInBytes() + 7, 64);
            own.restart();
            if (isConfirmed) {
                own.checkpoint();
                own.restart();
            }

            // When
            own.log.repair().doubtUnconfirmedEnd();

            // Then
            assertThat(own.log.view().damagedFromOffset()).isEqualTo(isConfirmed ? Long.MAX_VALUE : 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction", "truncation", "failed write", "page cache"})
    void aConfirmedGapStaysConfirmed(String event) throws IOException {
        // Given
        SimulatedDisk disk = new SimulatedDisk();
        TestLogs logs = new TestLogs(disk, Path.of("/data"));
        PartitionLog log = logs.open(
                event.equals("page cache") ? COMPACTED.withDurability(LogSettings.Durability.PAGE_CACHE) : COMPACTED);
        for (int i = 0; i < 40; i++) copy(log, i, 2L * i);
        copy(log, 40, 100);
        if (event.equals("truncation")) copy(log, 41, 102);
        if (!event.equals("page cache")) TestLogs.sync(log);
        if (event.equals("failed write")) {
            disk.faults((operation, _) -> {
                if (operation == SimulatedDisk.Operation.RENAME) throw new IOException("No space left on device");
            });
        }
        log.confirmEnd();
        disk.faults(SimulatedDisk.Faults.NONE);

        // When
        if (event.equals("compaction")) {
            Compaction compaction =
                    log.compaction().prepare(102, Long.MAX_VALUE, NOW_MS).orElseThrow();
            compaction.run();
            log.compaction().complete(compaction);
        } else {
            log.truncateTo(102);
            log.confirmEnd();
        }
        disk.powerCut(new Random(1));
        PartitionLog recovered = logs.open(COMPACTED);
        recovered.repair().doubtUnconfirmedEnd();

        // Then
        assertThat(recovered.view().damage()).isEmpty();
        assertThat(recovered.view().endOffset()).isEqualTo(102);
    }

    private static void copy(PartitionLog follower, int number, long offset) {
        MemoryRecords records = batch(number);
        BatchHeader.assign(records.buffer(), offset, 5);
        assertThat(follower.appendAsFollower(records, NOW_MS)).isInstanceOf(PartitionLog.FollowerAppend.Appended.class);
    }

    @Test
    void aFlippedBaseOffsetBehindDamageDoesNotTakeThePlaceOfTheDamagedBatch() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        Replica peer = new Replica(PLAIN);
        for (int i = 0; i < 6; i++) for (Replica each : List.of(own, peer)) each.append(batch(i));
        TestLogs.sync(own.log);

        // When offset 6 becomes 4
        own.flipAt(4);
        own.disk.corrupt(own.logs.segment(0), 3 * batch(0).sizeInBytes() + 7, 2);
        own.restart();

        // Then
        own.assertServesOnly(peer);
        own.repairFrom(peer, NOW_MS);
        assertThat(own.values()).isEqualTo(peer.values());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFlippedBaseOffsetBehindLostHeadersIsNotBelievedAnywhereInASegment(boolean restarts) throws IOException {
        Replica peer = new Replica(PLAIN).filled();
        long endOffset = ((LogState) peer.log.view()).segments().getFirst().nextOffset();
        for (long offset = 4; offset < endOffset; offset += 2) {
            // Given
            Replica own = new Replica(PLAIN).filled();
            own.lowerBaseOffsetBehindLostHeaders(offset);

            // When
            if (restarts) own.restart();

            // Then
            own.assertServesOnly(peer);
            own.scrub();
            own.repairFrom(peer, NOW_MS);
            assertThat(own.values()).as("offset %d", offset).isEqualTo(peer.values());
        }
    }

    @Test
    void aFlippedBaseOffsetBehindLostHeadersIsNotBelievedWhileAnIndexIsRebuilt() throws IOException {
        Replica peer = new Replica(PLAIN).filled();
        long endOffset = ((LogState) peer.log.view()).segments().getFirst().nextOffset();
        for (long offset = 4; offset < endOffset; offset += 2) {
            // Given
            Replica own = new Replica(PLAIN).filled();
            own.checkpoint();
            own.log.close();
            own.lowerBaseOffsetBehindLostHeaders(offset);
            for (Path index : own.files(".index")) own.disk.delete(index);

            // When
            own.restart();

            // Then
            own.assertServesOnly(peer);
            own.repairFrom(peer, NOW_MS);
            assertThat(own.values()).as("offset %d", offset).isEqualTo(peer.values());
        }
    }

    /// Every pair of faults in neighbouring batches, after a crash. A fault is a position in a batch and its flipped
    /// bits.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5, 8, 9, 10})
    void twoFaultsInNeighbouringBatchesMoveNoRecordAndCostNoOther(int first) throws IOException {
        int count = 12;
        int[][] faults = {{7, 1}, {7, 2}, {7, 4}, {7, 0x40}, {6, 1}, {15, 1}, {15, 2}, {15, 8}, {70, 1}};
        int sizeBytes = batch(0).sizeInBytes();
        Replica peer = new Replica(PLAIN);
        for (int i = 0; i < count; i++) peer.append(batch(i));
        for (int[] one : faults) {
            for (int[] other : faults) {
                // At the ends of a log, only other replicas can tell these from a real election or a real gap.
                boolean isAtEnd = first < 2 || first > count - 4;
                if (isAtEnd && (one[0] == 15 || other[0] == 15)) continue;
                if (first == count - 2 && one[0] != 70 && other[0] != 70) continue;
                // Given
                Replica own = new Replica(PLAIN);
                for (int i = 0; i < count; i++) own.append(batch(i));
                TestLogs.sync(own.log);
                own.disk.corrupt(own.logs.segment(0), first * sizeBytes + one[0], one[1]);
                own.disk.corrupt(own.logs.segment(0), (first + 1) * sizeBytes + other[0], other[1]);

                // When
                own.restart();

                // Then
                assertThatCode(() -> {
                            own.assertServesOnly(peer);
                            if (first == count - 2) return;
                            own.repairFrom(peer, NOW_MS);
                            assertThat(own.values()).isEqualTo(peer.values());
                        })
                        .as("%s %s", Arrays.toString(one), Arrays.toString(other))
                        .doesNotThrowAnyException();
            }
        }
    }

    /// Valid batches of the leader epoch `epoch`, from offset 1,000 on.
    private static byte[] foreignBatches(int count, int epoch) {
        ByteBuffer all = ByteBuffer.allocate(count * batch(0).sizeInBytes());
        for (int i = 0; i < count; i++) {
            ByteBuffer one = batch(0).buffer();
            BatchHeader.assign(one, 1_000 + 2L * i, epoch);
            all.put(one);
        }
        return all.array();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void theBatchesInTheValueOfATornBatchAreNoPartOfTheLog(int innerEpoch) throws IOException {
        // Given
        Replica own = new Replica(TestSettings.segmentBytes(100_000));
        own.append(batch(0));
        own.append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW_MS, foreignBatches(100, innerEpoch))));
        TestLogs.sync(own.log);
        try (var file = own.disk.open(own.logs.segment(0), false)) {
            file.truncate(file.size() - 500);
            file.sync();
        }

        // When
        own.restart();

        // Then
        assertThat(own.log.view().damage()).isEmpty();
        assertThat(own.log.view().endOffset()).isEqualTo(2);
    }

    @Test
    void aMisplacedBlockDoesNotOutvoteTheFirstBatchOfAnEpoch() throws IOException {
        // Given
        Replica own = new Replica(TestSettings.segmentBytes(100_000));
        own.append(batch(0));
        own.append(MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(NOW_MS, "x".repeat(400).getBytes(StandardCharsets.UTF_8))));
        for (int i = 1; i < 4; i++) own.append(batch(i));
        TestLogs.sync(own.log);
        try (var file = own.disk.open(own.logs.segment(0), false)) {
            file.write(ByteBuffer.wrap(foreignBatches(4, 0)), batch(0).sizeInBytes() + 5);
            file.sync();
        }

        // When
        own.restart();

        // Then
        assertThat(own.log.view().damage())
                .singleElement()
                .returns(2L, DamagedRange::fromOffset)
                .returns(3L, DamagedRange::toOffset);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 10, 11})
    void aFlippedLengthCostsOnlyItsBatch(int at) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (int i = 0; i < 12; i++) own.append(batch(i));
        TestLogs.sync(own.log);
        own.disk.corrupt(own.logs.segment(0), batch(0).sizeInBytes() + at, at == 11 ? 0x80 : 1);

        // When
        own.restart();

        // Then
        assertThat(own.log.view().damage())
                .singleElement()
                .returns(2L, DamagedRange::fromOffset)
                .returns(4L, DamagedRange::toOffset);
        assertThat(own.log.view().endOffset()).isEqualTo(24);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLengthBeyondTheFileAndASecondFaultCostNoLaterBatch(int damaged) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (int i = 0; i < 12; i++) own.append(batch(i));
        TestLogs.sync(own.log);
        int sizeBytes = batch(0).sizeInBytes();
        own.disk.corrupt(own.logs.segment(0), sizeBytes + 9, 1);
        own.disk.corrupt(own.logs.segment(0), sizeBytes + 70, 1);
        if (damaged == 2) own.disk.corrupt(own.logs.segment(0), 2 * sizeBytes + BatchHeader.MAGIC_AT, 0x40);

        // When
        own.restart();

        // Then
        assertThat(own.log.view().damage())
                .singleElement()
                .returns(2L, DamagedRange::fromOffset)
                .returns(2L + 2L * damaged, DamagedRange::toOffset);
        assertThat(own.log.view().endOffset()).isEqualTo(24);
    }

    @Test
    void aLengthThatReachesTheLastBatchHidesNoneBeforeIt() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (int i = 0; i < 4; i++) own.append(batch(i));
        TestLogs.sync(own.log);
        int sizeBytes = batch(0).sizeInBytes();
        own.disk.corrupt(own.logs.segment(0), sizeBytes + 11, (sizeBytes - 12) ^ (2 * sizeBytes - 12));

        // When
        own.restart();

        // Then
        assertThat(own.log.view().damage()).singleElement().returns(4L, DamagedRange::toOffset);
        assertThat(own.log.view().endOffset()).isEqualTo(8);
    }

    /// The positions are those of the base offset's sign, the length and the magic byte.
    @ParameterizedTest
    @CsvSource({"0,false", "0,true", "9,false", "9,true", "10,false", "10,true", "16,false", "16,true"})
    void theBatchesInTheValueOfOneWithAFlippedHeaderAreNeverServed(int at, boolean restarts) throws IOException {
        // Given
        Replica own = new Replica(TestSettings.segmentBytes(1 << 20));
        Replica peer = new Replica(TestSettings.segmentBytes(1 << 20));
        byte[] inner = foreignBatches(1_200, 5);
        for (Replica each : List.of(own, peer)) {
            each.append(repeated(1_000));
            each.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW_MS, inner)));
            for (int i = 0; i < 3; i++) each.append(repeated(1_000));
        }
        TestLogs.sync(own.log);

        // When
        own.flip(1_000, at, 0x80);
        if (restarts) own.restart();
        own.scrub();

        // Then
        assertThat(own.log.view().damage())
                .singleElement()
                .returns(1_000L, DamagedRange::fromOffset)
                .returns(1_001L, DamagedRange::toOffset);
        own.repairFrom(peer, NOW_MS);
        assertThat(own.values()).isEqualTo(peer.values());
    }

    enum Reopening {
        NONE,
        AFTER_A_CRASH,
        WITHOUT_INDEXES
    }

    /// The batches in the value have offsets from 1,000 to 3,400. The log's own are among them or lower. Behind
    /// the value are the record's headers, which can be as long as a batch.
    @ParameterizedTest
    @CsvSource({"1000,0", "1000,200", "500,0", "500,200"})
    void theBatchesInTheValueOfOneWithADestroyedHeaderAreNeverServed(int before, int headerBytes) throws IOException {
        Header[] headers =
                headerBytes == 0 ? new Header[0] : new Header[] {new RecordHeader("h", new byte[headerBytes])};
        SimpleRecord outer = new SimpleRecord(NOW_MS, null, foreignBatches(1_200, 5), headers);
        for (Reopening reopening : Reopening.values()) {
            for (int after : new int[] {10, 2_000}) {
                // Given
                Replica own = new Replica(TestSettings.segmentBytes(1 << 20));
                Replica peer = new Replica(TestSettings.segmentBytes(1 << 20));
                MemoryRecords first = repeated(before);
                for (Replica each : List.of(own, peer)) {
                    each.append(repeated(before));
                    each.append(MemoryRecords.withRecords(Compression.NONE, outer));
                    for (int i = 0; i < 3; i++) each.append(repeated(after));
                }
                TestLogs.sync(own.log);
                if (reopening == Reopening.WITHOUT_INDEXES) {
                    own.checkpoint();
                    own.log.close();
                    own.files("index").forEach(own.disk::remove);
                }

                // When
                byte[] bytes = own.disk.content(own.logs.segment(0));
                Arrays.fill(bytes, first.sizeInBytes(), first.sizeInBytes() + 100, (byte) 0x55);
                own.disk.replace(own.logs.segment(0), bytes);
                if (reopening != Reopening.NONE) own.restart();
                own.scrub();

                // Then
                assertThat(own.log.view().damage())
                        .as("%s, %d", reopening, after)
                        .singleElement()
                        .returns((long) before, DamagedRange::fromOffset)
                        .returns(before + 1L, DamagedRange::toOffset);
                own.repairFrom(peer, NOW_MS);
                assertThat(own.values()).isEqualTo(peer.values());
            }
        }
    }

    private static MemoryRecords repeated(int count) {
        return Batches.of(NOW_MS, Collections.nCopies(count, "a").toArray(String[]::new));
    }

    @Test
    void theBatchesInTheValueOfATornBatchAreNoPartOfTheLogThoughOneHasItsNextOffset() throws IOException {
        // Given
        Replica own = new Replica(TestSettings.segmentBytes(100_000));
        own.append(repeated(1_019));
        own.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW_MS, foreignBatches(100, 5))));
        TestLogs.sync(own.log);
        byte[] bytes = own.disk.content(own.logs.segment(0));
        own.disk.replace(own.logs.segment(0), Arrays.copyOf(bytes, bytes.length - 500));

        // When
        own.restart();

        // Then
        assertThat(own.log.view().endOffset()).isEqualTo(1_019);
    }

    /// What follows a long run of intact batches, near the end of 200.
    enum LaterFault {
        A_LOWERED_LAST_OFFSET,
        A_COPY_OF_EARLIER_BATCHES,
        A_COPY_OF_LATER_BATCHES;

        void apply(byte[] bytes, int sizeBytes) {
            int destroyed = this == A_LOWERED_LAST_OFFSET ? 198 : 150;
            Arrays.fill(bytes, destroyed * sizeBytes, (destroyed + 1) * sizeBytes, (byte) 0x55);
            switch (this) {
                case A_LOWERED_LAST_OFFSET -> bytes[199 * sizeBytes + 6] = 0;
                case A_COPY_OF_EARLIER_BATCHES ->
                    System.arraycopy(bytes, 50 * sizeBytes, bytes, 151 * sizeBytes, 4 * sizeBytes);
                case A_COPY_OF_LATER_BATCHES ->
                    System.arraycopy(bytes, 180 * sizeBytes, bytes, 146 * sizeBytes, 4 * sizeBytes);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void batchesBetweenTwoDestroyedHeadersAreNotTakenForAValue(LaterFault fault) throws IOException {
        // Given
        Replica own = new Replica(TestSettings.segmentBytes(100_000));
        for (int i = 0; i < 200; i++) own.append(batch(i));
        TestLogs.sync(own.log);
        int sizeBytes = batch(0).sizeInBytes();
        byte[] bytes = own.disk.content(own.logs.segment(0));
        Arrays.fill(bytes, 5 * sizeBytes, 6 * sizeBytes, (byte) 0x55);
        fault.apply(bytes, sizeBytes);
        own.disk.replace(own.logs.segment(0), bytes);

        // When
        own.restart();

        // Then
        assertThat(own.log.view().endOffset()).isGreaterThan(300);
        assertThat(own.log.view().damage()).noneMatch(range -> range.contains(12) || range.contains(280));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopiedBatchThatReachesBeyondTheDamageKeepsItsRecords(boolean isCompacted) throws IOException {
        // Given damage that begins inside a batch of the other replica
        Replica own = new Replica(isCompacted ? COMPACTED : PLAIN);
        Replica peer = new Replica(isCompacted ? COMPACTED : PLAIN);
        for (int[] keys : new int[][] {{0}, {1, 2, 3}, {4}}) own.append(keyed(keys));
        for (int[] keys : new int[][] {{0, 1}, {2, 3}, {4}}) peer.append(keyed(keys));
        TestLogs.sync(own.log);
        own.flipAt(1);

        // When
        own.scrub();
        try (SegmentRepair first = own.prepare()) {
            assertThatThrownBy(() -> first.add(Patch.read(peer.log.view(), 1, 4, 500), peer.asSource()))
                    .hasMessageContaining("other batch boundaries");
            assertThat(own.log.repair().complete(first, 5, NOW_MS)).isFalse();
        }
        own.repairFrom(peer, NOW_MS);

        // Then
        assertThat(own.log.view().damage()).isEmpty();
        assertThat(own.values()).isEqualTo(peer.values());
    }

    private static MemoryRecords keyed(int... keys) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Arrays.stream(keys)
                        .mapToObj(key ->
                                new SimpleRecord(NOW_MS, new byte[] {(byte) key}, new byte[] {(byte) ('a' + key)}))
                        .toArray(SimpleRecord[]::new));
    }

    @Test
    void aRaisedLastBaseOffsetBehindDamageIsNoGapOfACompactedLog() throws IOException {
        // Given
        Replica own = new Replica(COMPACTED);
        for (int i = 0; i < 4; i++)
            own.append(MemoryRecords.withRecords(
                    Compression.NONE, new SimpleRecord(NOW_MS, new byte[] {(byte) i}, new byte[9])));
        TestLogs.sync(own.log);
        own.flipBaseOffset(3, 0x40);
        own.flip(2, 65, 1);

        // When
        own.restart();

        // Then
        assertThat(own.log.view().endOffset()).isEqualTo(4);
        assertThat(own.log.view().damage())
                .singleElement()
                .returns(2L, DamagedRange::fromOffset)
                .returns(4L, DamagedRange::toOffset);
    }

    @Test
    void aLastBatchBehindLostHeadersIsCopiedAgainAfterACrash() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        Replica peer = new Replica(PLAIN);
        for (int i = 0; i < 6; i++) for (Replica each : List.of(own, peer)) each.append(batch(i));
        TestLogs.sync(own.log);
        own.lowerBaseOffsetBehindLostHeaders(10);

        // When
        own.restart();

        // Then
        assertThat(own.log.repair().correctUnconfirmedEnd(-1)).isFalse();
        own.log.repair().doubtUnconfirmedEnd();
        own.assertServesOnly(peer);
        own.repairFrom(peer, NOW_MS);
        assertThat(own.values()).isEqualTo(peer.values().subList(0, 10));
    }

    @Test
    void aFlippedBaseOffsetDoesNotHideABatchInDamageBelowTheLogStart() throws IOException {
        // Given a repair that has left the deleted offsets 2 to 5 damaged
        Replica own = new Replica(PLAIN).filled();
        Replica peer = new Replica(PLAIN).filled();
        for (long offset : List.of(12L, 4L, 2L)) own.flipAt(offset);
        own.scrub();
        own.log.advanceStartOffset(6);
        own.repairFrom(peer, NOW_MS);

        // When offset 6 becomes 4
        own.flipBaseOffset(6, 2);
        own.scrub();

        // Then
        assertThat(own.log.view().damage()).anyMatch(range -> range.contains(6));
    }

    @Test
    void aFlippedBaseOffsetDoesNotMoveABatchIntoDamageThatARepairHasLeft() throws IOException {
        // Given no intact copy of the offsets 6 and 7
        Replica own = new Replica(PLAIN).filled();
        Replica peer = new Replica(PLAIN).filled();
        own.flipAt(6);
        own.flipAt(12);
        own.scrub();
        try (SegmentRepair repair = own.prepare()) {
            repair.add(Patch.read(peer.log.view(), 12, 14, 1_000), peer.asSource());
            own.complete(repair, NOW_MS);
        }

        // When offset 4 becomes 6
        own.flipBaseOffset(4, 2);
        own.scrub();

        // Then
        assertThat(own.log.view().damage()).anyMatch(range -> range.contains(4));
    }

    @Test
    void damageThatOnlyAnIndexHasMissedErasesNoProducer() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.checkpoint();
        own.flipAt(8);
        own.files("index").forEach(own.disk::remove);
        own.restart();
        own.scrub();
        assertThat(own.log.view().damage()).singleElement().matches(DamagedRange::unseen);

        // When
        own.log.advanceStartOffset(20);

        // Then
        assertThat(own.log.appendAsLeader(batch(0), 5, PartitionLog.Origin.CLIENT, NOW_MS))
                .isInstanceOf(AppendResult.Duplicate.class);
    }

    @Test
    void aLookupByTimeDoesNotStepOverLostRecords() throws IOException {
        lookUpAcrossDamage(false);
        lookUpAcrossDamage(true);
    }

    private static void lookUpAcrossDamage(boolean unseen) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (long timeMs : List.of(1L, 3L, 2L)) own.append(Batches.of(timeMs, "v"));
        TestLogs.sync(own.log);
        own.flipAt(1);
        if (unseen) own.restart();
        own.scrub();

        // When
        own.log.repair().onNoIntactCopy(own.log.view().damage());

        // Then
        assertThatThrownBy(() -> own.log.view().firstAtOrAfter(2, 3)).hasMessageContaining("offsets [1, 2)");
        assertThatThrownBy(() -> own.log.view().maxTimestamp(3)).hasMessageContaining("offsets [1, 2)");
        assertThat(own.log.view().firstAtOrAfter(1, 3).orElseThrow().offset()).isZero();
        for (long nowMs : List.of(1L, 2L, 3L))
            assertThat(own.log
                            .retention()
                            .expiredEndOffset(0, 3, 0, PLAIN.retention().ms() + nowMs))
                    .isEqualTo(nowMs == 1 ? 0 : nowMs);
    }

    @Test
    void aFlippedOffsetAtTheEndOfACutFileIsNotTakenForCompaction() throws IOException {
        Replica own = new Replica(TestSettings.compacted(1 << 20)).filled();
        own.checkpoint();
        byte[] file = own.disk.content(own.logs.segment(0));
        file[7] ^= 2;
        own.disk.replace(
                own.logs.segment(0), Arrays.copyOf(file, (int) BatchHeader.sizeBytes(ByteBuffer.wrap(file), 0) + 10));

        own.restart();

        assertThat(own.log.view().damagedFromOffset()).isZero();
    }

    @Test
    void aDiskThatReadsAgainNeedsNoOtherCopy() throws IOException {
        // Given
        Replica own = new Replica(LogSettings.defaults()).filled();
        own.disk.faults((_, _) -> {
            throw new IOException("Input/output error");
        });
        Throwable failure = catchThrowable(own::values);
        own.disk.faults(SimulatedDisk.Faults.NONE);

        // When
        try (SegmentRepair repair = own.prepare()) {
            repair.add(repair.readAgain(0, 2 * BATCHES), own.asSource());
            own.complete(repair, NOW_MS);
        }

        // Then
        assertThat(failure).isInstanceOf(LogDamaged.class);
        own.assertEquals(new Replica(PLAIN).filled());
    }

    @Test
    void aTruncationLeavesTheIndexesOfALogThatWasNeverLonger() throws IOException {
        for (int end = 1; end < 20; end++) {
            // Given
            Replica own = new Replica(PLAIN);
            Replica peer = new Replica(PLAIN);
            for (int i = 0; i < 20; i++) {
                for (Replica each : i < end ? List.of(own, peer) : List.of(own))
                    each.append(Batches.of(i * 7 % 11 + i, "v"));
            }

            // When
            own.log.truncateTo(end);

            // Then
            assertThat(((LogState) own.log.view()).segments().getLast().metadata())
                    .isEqualTo(((LogState) peer.log.view()).segments().getLast().metadata());
        }
    }

    @Test
    void aTruncationKeepsTheDamagedOffsetsBelowIt() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        Replica peer = new Replica(PLAIN).filled();
        own.checkpoint();
        own.disk.remove(own.files(".log").get(1));
        own.restart();

        // When
        for (Replica each : List.of(own, peer)) each.log.truncateTo(70);
        own.repairFrom(peer, NOW_MS);

        // Then
        own.assertEquals(peer);
    }

    @Test
    void aTruncationToTheLogStartLeavesNoDamage() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        own.log.advanceStartOffset(10);
        own.disk.remove(own.logs.segment(0));
        own.restart();

        // When
        own.log.truncateTo(10);

        // Then
        assertThat(own.log.view().damage()).isEmpty();
    }

    @Test
    void aPeerThatHasDroppedATombstoneDoesNotBringItsKeyBack() throws IOException {
        // Given
        Replica own = new Replica(COMPACTED);
        Replica peer = new Replica(COMPACTED);
        for (Replica each : List.of(own, peer)) {
            SimpleRecord deleted = Batches.record(1, "key", "deleted");
            each.append(MemoryRecords.withRecords(Compression.NONE, deleted));
            each.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, deleted.key(), null)));
            for (int i = 0; i < 90; i++) {
                each.append(Batches.of(1, "other"));
                if (each == peer && i % 45 == 44) peer.compact(i * MUCH_LATER_MS);
            }
        }
        own.flipAt(1);

        // When
        own.repairFrom(peer, MUCH_LATER_MS);

        // Then
        own.restart();
        assertThat(own.values()).isNotEmpty().allMatch(value -> value.endsWith("other"));
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true", "false,true"})
    void aSkippedMarkerStillEndsItsTransaction(boolean aborts, boolean unseen) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        own.log.admitTransaction(7, (short) 0, true, 0);
        own.append(Batches.transactional(7, 0, 0, Batches.record(1, "k", "v")));
        own.log.appendMarker(new EndMarker(7, (short) 1, 0, aborts), 2, 5, NOW_MS);
        own.append(Batches.of(1, "later"));
        TestLogs.sync(own.log);
        own.flipAt(1);
        if (unseen) own.restart();
        own.scrub();

        // When
        try (SegmentRepair repair = own.prepare()) {
            repair.skip(1, 2);
            own.complete(repair, NOW_MS);
        }
        own.files(".snapshot").forEach(own.disk::remove);
        own.restart();

        // Then
        assertThat(own.log.lastStableOffset(3).offset()).isEqualTo(3);
        assertThat(own.log.view().aborted(0, 3)).hasSize(aborts || unseen ? 1 : 0);
        assertThat(own.values()).endsWith("2=later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRetryOfASkippedUncommittedBatchIsWrittenAgain(boolean restarts) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        own.append(Batches.idempotent(7, 0, 0, "committed"));
        own.append(Batches.idempotent(7, 0, 1, "waiting"));
        own.append(Batches.of(1, "later"));
        TestLogs.sync(own.log);
        own.checkpoint();

        // When
        skipTheUncommittedSecondBatch(own);
        if (restarts) own.restart();
        own.append(Batches.idempotent(7, 0, 1, "waiting"));

        // Then
        assertThat(own.values()).containsExactly("0=committed", "2=later", "3=waiting");
    }

    @Test
    void aSkippedBatchWithASuccessorIsNeitherAcknowledgedNorWrittenAgain() throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        for (int sequence = 0; sequence < 3; sequence++) own.append(Batches.idempotent(7, 0, sequence, "v"));
        TestLogs.sync(own.log);
        own.checkpoint();

        // When
        skipTheUncommittedSecondBatch(own);
        own.append(Batches.of(1, "truncated"));
        own.log.truncateTo(3);
        assertThat(retry(own, 1)).isInstanceOf(AppendResult.Rejected.class);
        own.checkpoint();
        own.restart();

        // Then: librdkafka would take the success of a later batch for that of the skipped one.
        for (int sequence : List.of(1, 2, 3, 1, 2, 3, 2))
            assertThat(retry(own, sequence))
                    .isInstanceOfSatisfying(
                            AppendResult.Rejected.class,
                            rejected -> assertThat(rejected.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS));
        assertThat(retry(own, 2)).as("once it has timed out").isInstanceOf(AppendResult.Duplicate.class);
        assertThat(retry(own, 3)).isInstanceOf(AppendResult.Appended.class);
    }

    @ParameterizedTest
    @CsvSource({"false,7", "true,7", "true,8"})
    void noLeaderLetsTheSuccessorOfASkippedBatchBeWrittenTwice(boolean failsOver, int firstProducer)
            throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        int skipped = firstProducer == 7 ? 1 : 0;
        own.append(Batches.idempotent(firstProducer, 0, 0, "v"));
        own.append(Batches.idempotent(7, 0, skipped, "v"));
        own.append(Batches.idempotent(7, 0, skipped + 1, "successor"));
        TestLogs.sync(own.log);
        skipTheUncommittedSecondBatch(own);
        Replica leader = failsOver ? new Replica(PLAIN) : own;
        if (failsOver) {
            var copied = MemoryRecords.readableRecords(
                    Patch.read(own.log.view(), 0, 3, 1_000).batches());
            leader.log.appendAsFollower(copied, historyOf(own.log.view()), NOW_MS);
        }
        leader.append(Batches.idempotent(9, 0, 0, "another producer"));

        // When: librdkafka starts a new epoch once the skipped batch has timed out.
        AppendResult retried = retry(leader, skipped);
        AppendResult resent = leader.log.appendAsLeader(
                Batches.idempotent(7, 1, 0, "successor"), 5, PartitionLog.Origin.CLIENT, NOW_MS + 300_000);
        AppendResult later =
                leader.log.appendAsLeader(sent(2, 0, 2_000), 5, PartitionLog.Origin.CLIENT, NOW_MS + 310_000);

        // Then
        assertThat(List.of(retried, resent))
                .allMatch(it -> it instanceof AppendResult.Rejected no && no.error() == Errors.NOT_ENOUGH_REPLICAS);
        assertThat(later).isInstanceOf(AppendResult.Appended.class);
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void aFollowerRemembersAGapOverARestart(int skipped) throws IOException {
        // Given
        Replica follower = new Replica(PLAIN);
        if (skipped > 0) follower.append(Batches.idempotent(7, 0, 0, "v"));
        copy(follower, GapBatch.of(skipped, skipped + 1L, 5));
        follower.checkpoint();

        // When
        follower.restart();
        copy(follower, successorAt(skipped + 1));

        // Then
        assertThat(List.of(retry(follower, skipped), startNewEpoch(follower, NOW_MS)))
                .allMatch(it -> it instanceof AppendResult.Rejected no && no.error() == Errors.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aReplicaThatAdoptsProducersKnowsOfAGapBeforeItsStartDespiteALaterOne() throws IOException {
        // Given
        Replica leader = new Replica(PLAIN);
        leader.append(Batches.idempotent(7, 0, 0, "v"));
        copy(leader, GapBatch.of(1, 2, 5));
        copy(leader, successorAt(2));
        copy(leader, GapBatch.of(3, 4, 5));
        Replica added = new Replica(PLAIN);
        added.log.restartAt(2);
        var producers = ((LogState) leader.log.view()).producerStates();

        // When
        added.log.tiering().adoptProducers(producers.before(2));
        copy(added, successorAt(2));

        // Then
        assertThat(startNewEpoch(added, NOW_MS)).isInstanceOf(AppendResult.Rejected.class);
    }

    @Test
    void aViewKnowsThatARepairHasReplacedItsFiles() throws IOException {
        Replica own = new Replica(PLAIN).filled();
        own.flipAt(4);
        var view = own.log.view();
        assertThat(view.hasCurrentFiles()).isTrue();

        own.repairFrom(new Replica(PLAIN).filled(), NOW_MS);

        assertThat(view.hasCurrentFiles()).isFalse();
    }

    @Test
    void anOldGapDoesNotBlockAProducerThatReturnsAfterItHasExpired() throws IOException {
        // Given
        long laterMs = NOW_MS + 2 * 86_400_000L;
        Replica own = new Replica(PLAIN);
        copy(own, GapBatch.of(0, 100, 5));
        own.append(Batches.idempotent(7, 0, 0, "v"));
        own.log.retention().deleteOldSegments(0, laterMs);

        // When: an unknown producer may have to send its batch twice.
        for (int i = 0; i < 2; i++)
            own.log.appendAsLeader(Batches.idempotent(7, 0, 1, "v"), 5, PartitionLog.Origin.CLIENT, laterMs);

        // Then
        assertThat(own.log.view().endOffset()).isEqualTo(102);
        assertThat(startNewEpoch(own, laterMs)).isInstanceOf(AppendResult.Appended.class);
    }

    private static void copy(Replica to, ByteBuffer batch) throws IOException {
        to.log.appendAsFollower(MemoryRecords.readableRecords(batch), historyOf(to.log.view()), NOW_MS);
        TestLogs.sync(to.log);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"nothing", "restart", "fresh copy", "repaired follower", "memory shortage", "LogAppendTime"})
    void theSuccessorOfASkippedBatchIsNotWrittenTwiceAfterALongTimeout(String event) throws IOException {
        // Given: the producer's clock is ahead.
        LogSettings settings = event.equals("LogAppendTime") ? TestSettings.logAppendTime("producer") : PLAIN;
        Replica own = new Replica(settings);
        for (int sequence = 0; sequence < 3; sequence++) own.append(sent(0, sequence, NOW_MS + sequence));
        Replica leader = skipSecondBatchBefore(event, own);
        long laterMs = NOW_MS + 3 * 86_400_000L;
        assertRetriable(retry(leader, 1));
        leader.log.appendAsLeader(Batches.idempotent(9, 0, 0, "other"), 5, PartitionLog.Origin.CLIENT, laterMs);

        // When
        leader.log.retention().deleteOldSegments(0, laterMs);
        if (event.equals("memory shortage"))
            ((LogState) leader.log.view()).producerStates().eviction().forgetIdle(laterMs);

        // Then
        assertRetriable(leader.log.appendAsLeader(sent(1, 0, NOW_MS + 2), 5, PartitionLog.Origin.CLIENT, laterMs));
        assertThat(leader.log.appendAsLeader(sent(2, 0, NOW_MS + 3), 5, PartitionLog.Origin.CLIENT, laterMs))
                .isInstanceOf(
                        event.equals("LogAppendTime") ? AppendResult.Rejected.class : AppendResult.Appended.class);
    }

    @Test
    void aCopyDoesNotTrustTheTimestampsOfASuccessorThatCompactionHasThinned() throws IOException {
        // Given
        Replica added = new Replica(COMPACTED);
        copy(added, GapBatch.of(0, 1, 5));
        var thinned = MemoryRecords.builder(
                ByteBuffer.allocate(200),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                1,
                -1,
                7,
                (short) 0,
                1,
                false,
                5);
        thinned.append(Batches.record(1_000, "kept", "v"));
        thinned.overrideLastOffset(2);

        // When
        copy(added, thinned.build().buffer());

        // Then
        assertRetriable(added.log.appendAsLeader(sent(1, 0, 1_001), 5, PartitionLog.Origin.CLIENT, NOW_MS + 600_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "restart", "fresh copy", "repaired follower"})
    void aProducerGoesOnAfterItsAcknowledgedLastBatchWasSkipped(String event) throws IOException {
        // Given: an earlier leader has acknowledged both batches.
        Replica own = new Replica(PLAIN);
        for (int sequence = 0; sequence < 2; sequence++) own.append(sent(0, sequence, NOW_MS));
        own.append(Batches.of(1, "later"));

        // When
        Replica leader = skipSecondBatchBefore(event, own);

        // Then: its retry shows that the skipped batch will not come again.
        assertRetriable(retry(leader, 2));
        assertThat(retry(leader, 2)).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void aFreshCopyOfACompactedLogJudgesRetriesAsItsSourceDoes() throws IOException {
        // Given
        Replica source = new Replica(COMPACTED);
        for (int sequence = 0; sequence < 4; sequence++) source.append(sent(0, sequence, NOW_MS));
        TestLogs.sync(source.log);
        skipTheUncommittedSecondBatch(source);
        for (int i = 0; i < BATCHES; i++) source.append(Batches.of(NOW_MS, "other"));
        source.compact(NOW_MS);
        Replica added = new Replica(COMPACTED);

        // When
        copy(added, Patch.read(source.log.view(), 0, 4, 1_000).batches());

        // Then
        assertThat(added.values()).containsExactly("3=v");
        for (int sequence : List.of(0, 2, 1, 2, 3, 4))
            assertThat(retry(added, sequence)).isEqualTo(retry(source, sequence));
    }

    /// Skips the second of three batches, and returns the replica that leads after `event`.
    private static Replica skipSecondBatchBefore(String event, Replica own) throws IOException {
        TestLogs.sync(own.log);
        ByteBuffer original = Patch.read(own.log.view(), 0, 3, 1_000).batches();
        skipTheUncommittedSecondBatch(own);
        Replica other = new Replica(own.settings);
        switch (event) {
            case "fresh copy" ->
                copy(other, Patch.read(own.log.view(), 0, 3, 1_000).batches());
            case "repaired follower" -> {
                copy(other, original);
                other.flipAt(1);
                other.repairFrom(own, NOW_MS);
            }
            default -> {
                if (event.equals("restart")) own.restart();
                return own;
            }
        }
        return other;
    }

    private static MemoryRecords sent(int epoch, int sequence, long timestampMs) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, 7, (short) epoch, sequence, Batches.record(timestampMs, "k", "v"));
    }

    private static void assertRetriable(AppendResult result) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS));
    }

    /// Its sequence number is its offset.
    private static ByteBuffer successorAt(int offset) {
        MemoryRecords records = Batches.idempotent(7, 0, offset, "successor");
        records.batches().forEach(batch -> {
            batch.setLastOffset(offset);
            batch.setPartitionLeaderEpoch(5);
        });
        return records.buffer();
    }

    private static AppendResult startNewEpoch(Replica own, long nowMs) {
        return own.log.appendAsLeader(Batches.idempotent(7, 1, 0, "successor"), 5, PartitionLog.Origin.CLIENT, nowMs);
    }

    private static AppendResult retry(Replica own, int sequence) {
        return own.log.appendAsLeader(Batches.idempotent(7, 0, sequence, "v"), 5, PartitionLog.Origin.CLIENT, NOW_MS);
    }

    private static void skipTheUncommittedSecondBatch(Replica own) throws IOException {
        own.flipAt(1);
        own.scrub();
        try (SegmentRepair repair = own.prepare()) {
            repair.skip(1, 2);
            repair.finish();
            own.log.repair().complete(repair, 1, NOW_MS);
        }
    }

    @Test
    void aSkippedAbortIsNotCommittedWithTheNextTransactionOfItsEpoch() throws IOException {
        for (boolean aborts : List.of(true, false)) {
            // Given
            Replica own = new Replica(PLAIN);
            int sequence = 0;
            for (int offset = 0; offset < 4; offset++) {
                own.log.admitTransaction(7, (short) 0, false, offset);
                if (offset == 3 || (offset == 1 && aborts))
                    own.log.appendMarker(new EndMarker(7, (short) 0, 0, offset == 1), 1, 5, NOW_MS);
                else own.append(Batches.transactional(7, 0, sequence++, Batches.record(1, "k", "v")));
            }
            TestLogs.sync(own.log);
            own.flipAt(1);
            own.restart();

            // When
            try (SegmentRepair repair = own.prepare()) {
                repair.skip(1, 2);
                own.complete(repair, NOW_MS);
            }

            // Then
            assertThat(own.log.view().aborted(0, 4)).hasSize(aborts ? 1 : 0);
        }
    }

    @Test
    void aSourceThatStartsInsideABatchSuppliesAllOfIt() throws IOException {
        // Given
        Replica own = new Replica(COMPACTED).filled();
        Replica peer = new Replica(COMPACTED).filled();
        own.flipAt(4);
        own.scrub();

        // When
        try (SegmentRepair repair = own.prepare()) {
            repair.add(Patch.read(peer.log.view(), 5, 6, 0), peer.asSource());
            own.complete(repair, NOW_MS);
        }

        // Then
        own.assertEquals(peer);
    }

    @Test
    void outvotedBatchesAreReplaced() throws IOException {
        // Given
        Replica own = new Replica(PLAIN).filled();
        Replica peer = new Replica(PLAIN).filled();
        own.append(Batches.of(1, "wrong"));
        peer.append(Batches.of(1, "right"));

        // When
        own.log.view().declareDamaged(31, 2 * BATCHES + 1);
        own.repairFrom(peer, NOW_MS);

        // Then
        own.assertEquals(peer);
    }

    @Test
    void compactionStopsAtDamageAndReportsIt() throws IOException {
        // Given
        Replica own = new Replica(COMPACTED).filled();
        own.flipAt(10);

        // When
        own.compact(NOW_MS);

        // Then
        assertThat(own.log.view().damagedFromOffset()).isEqualTo(10);
        assertThat(own.log.view().cleanEndOffset()).isZero();
    }

    @Test
    void aRepairRestoresTheFirstBatchOfAnEpochAndTheLastOfAProducer() throws IOException {
        // Given
        Replica own = new Replica(LogSettings.defaults()).filled();
        Replica peer = new Replica(PLAIN).filled();
        own.flipAt(64);
        own.restart();

        // When
        own.repairFrom(peer, NOW_MS);

        // Then
        own.assertEquals(peer);
    }

    @Test
    void aGapInTheJournalIsDamageAndNoTornTail() throws IOException {
        damageJournal(true);
        damageJournal(false);
    }

    private static void damageJournal(boolean logGoesOn) throws IOException {
        // Given
        Replica own = new Replica(PLAIN);
        own.logs.with(LogStoreOptions.defaults().withJournalHalfBytes(64 << 10));
        own.restart();
        PartitionLog other = own.logs.open(OTHER_ID, PLAIN);
        for (PartitionLog log : List.of(own.log, other)) {
            log.appendAsLeader(batch(0), 5, PartitionLog.Origin.CLIENT, NOW_MS);
            TestLogs.sync(log);
        }
        byte[] synced = own.disk.content(own.logs.segment(0));
        own.logs.journal().isReady();
        for (PartitionLog log : List.of(own.log, logGoesOn ? own.log : other)) {
            log.appendAsLeader(Batches.of(1, "journaled"), 5, PartitionLog.Origin.CLIENT, NOW_MS);
            own.logs.journal().sync(List.of(log.syncTask()));
        }
        Path journal = Path.of("/data", CommitJournal.FILE);
        own.disk.corrupt(
                journal, new String(own.disk.content(journal), StandardCharsets.ISO_8859_1).indexOf("journaled"), 1);
        own.disk.replace(own.logs.segment(0), synced);

        // When
        own.disk.kill();
        own.logs.begin(); // This start ends before it opens the log.
        own.restart();

        // Then
        assertThat(own.log.view().damagedFromOffset()).isEqualTo(2);
        assertThat(own.log.view().endOffset()).isEqualTo(logGoesOn ? 4 : 3);
    }

    private static LogHistory historyOf(LogView log) {
        return new LogHistory(log.epochs(), log.compactionLevel(), Optional.empty());
    }

    @Test
    void aGapAtTheLogStartIsRepairedForGoodAfterCompactionIsSwitchedOff() throws IOException {
        // Given
        Replica own = withOneKey();
        Replica peer = withOneKey();
        peer.compact(NOW_MS);
        own.log.configure(PLAIN);
        own.log.advanceStartOffset(5);
        own.disk.remove(own.logs.segment(0));

        // When
        own.repairFrom(peer, NOW_MS);

        // Then
        own.scrub();
        assertThat(own.log.view().damage()).isEmpty();
    }

    private static Replica withOneKey() throws IOException {
        Replica replica = new Replica(COMPACTED);
        for (int i = 0; i < BATCHES; i++)
            replica.append(MemoryRecords.withRecords(Compression.NONE, Batches.record(NOW_MS, "key", "value")));
        TestLogs.sync(replica.log);
        return replica;
    }
}
