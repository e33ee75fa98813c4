package io.chronik.log.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.DamagedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Repairs the segment that had a deleted key's value, from replicas that have compacted to different extents.
class DeletedKeysTest {
    private static final long NOW_MS = 6_000;
    private static final LogSettings SETTINGS = TestSettings.compacted(2_000);
    private static final long RETENTION_MS = SETTINGS.compaction().deleteRetentionMs();
    private static final long EXPIRY_MS = NOW_MS + RETENTION_MS;
    private static final String KEY = "gone";

    /// Has the key's value at offset 3, and its tombstone two segments later.
    private static final class Replica {
        private final int id;
        private final SimulatedDisk disk = new SimulatedDisk();
        private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
        private PartitionLog log = logs.open(SETTINGS);
        private boolean tellsItsLevel = true;

        Replica(int id, long timestampMs) throws IOException {
            this.id = id;
            for (int i = 0; i < 90; i++) {
                if (i == 3) append(Batches.record(timestampMs, KEY, "value"));
                if (i == 60) append(new SimpleRecord(timestampMs, KEY.getBytes(UTF_8), null));
                append(Batches.record(timestampMs, "key" + i, "other"));
            }
            TestLogs.sync(log);
        }

        void append(SimpleRecord record) {
            var records = MemoryRecords.withRecords(Compression.NONE, record);
            assertThat(log.appendAsLeader(records, 1, PartitionLog.Origin.CLIENT, NOW_MS))
                    .isInstanceOf(AppendResult.Appended.class);
        }

        Replica grow() throws IOException {
            for (int i = 0; i < 250; i++) append(Batches.record(NOW_MS, "filler", "other"));
            TestLogs.sync(log);
            return this;
        }

        Replica compact(long nowMs) {
            Compaction compaction = log.compaction()
                    .prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs)
                    .orElseThrow();
            compaction.run();
            log.compaction().complete(compaction);
            return this;
        }

        void restart() {
            log.retention().deleteOldSegments(0, NOW_MS);
            disk.kill();
            log = logs.open(SETTINGS);
        }

        void damageAroundTheValue() {
            damageAround(2, 4);
        }

        void damageAround(long firstOffset, long lastOffset) {
            LogState state = (LogState) log.view();
            Map<Long, Path> files = new HashMap<>();
            for (long offset = firstOffset; offset <= lastOffset; offset++) {
                try (LogSlice slice = state.read(offset, Long.MAX_VALUE, 0, true)) {
                    files.put(
                            slice.filePosition(),
                            state.segments().get(state.indexOf(offset)).file().path());
                }
            }
            files.forEach((position, file) -> disk.corrupt(file, position.intValue() + 40, 1));
            for (long offset = 0; offset < state.endOffset(); )
                offset = log.view()
                        .verify(offset, Long.MAX_VALUE, 700, (_, _) -> {})
                        .nextOffset();
        }

        /// @param sources of each attempt at a segment
        void repair(IntFunction<Replica> sources, long nowMs) throws IOException {
            for (int attempt = 0; attempt < 100 && log.view().damaged(); attempt++)
                repairOne(sources.apply(attempt), nowMs);
            assertThat(log.view().damage()).isEmpty();
        }

        PatchSource asSource() {
            return new PatchSource(id, Optional.of(log.view().compactionLevel()).filter(_ -> tellsItsLevel));
        }

        void repairOne(Replica source, long nowMs) throws IOException {
            try (SegmentRepair repair =
                    log.repair().prepare(log.view().damage().getFirst()).orElseThrow()) {
                for (DamagedRange range : repair.ranges()) {
                    for (long offset = range.fromOffset(); offset < range.toOffset(); ) {
                        Patch patch = Patch.read(source.log.view(), offset, range.toOffset(), 500);
                        repair.add(patch, source.asSource());
                        offset = patch.toOffset();
                    }
                }
                repair.finish();
                log.repair().complete(repair, log.view().endOffset(), nowMs);
            }
        }

        List<String> recordsOfTheKey() throws IOException {
            List<String> found = new ArrayList<>();
            for (long offset = 0; offset < log.view().endOffset(); ) {
                try (LogSlice slice = log.view().read(offset, Long.MAX_VALUE, 1 << 20, true)) {
                    for (RecordBatch batch :
                            MemoryRecords.readableRecords(slice.copy()).batches()) {
                        offset = batch.nextOffset();
                        for (Record record : batch)
                            if (UTF_8.decode(record.key()).toString().equals(KEY))
                                found.add(record.hasValue() ? "value" : "tombstone");
                    }
                }
            }
            return found;
        }
    }

    private static Replica withoutTheKey(int id, long timestampMs) throws IOException {
        Replica replica = new Replica(id, timestampMs).compact(NOW_MS).grow().compact(EXPIRY_MS);
        assertThat(replica.recordsOfTheKey()).isEmpty();
        return replica;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueFromAPeerThatHasCompactedLessGoesLongBeforeItsTombstone(boolean restarts) throws IOException {
        Replica own = new Replica(1, NOW_MS).compact(NOW_MS);
        Replica peer = new Replica(2, NOW_MS);
        own.damageAroundTheValue();
        own.repair(_ -> peer, NOW_MS);
        assertThat(own.recordsOfTheKey()).containsExactly("value", "tombstone");
        if (restarts) own.restart();

        assertThat(own.grow().compact(EXPIRY_MS).recordsOfTheKey()).containsExactly("tombstone");
        assertThat(own.grow().compact(EXPIRY_MS + RETENTION_MS - 1).recordsOfTheKey())
                .containsExactly("tombstone");
        assertThat(own.grow().compact(EXPIRY_MS + RETENTION_MS).recordsOfTheKey())
                .isEmpty();
    }

    @Test
    void aProducerWhoseClockIsAheadDoesNotHideThatATombstoneHasExpired() throws IOException {
        long aheadMs = NOW_MS + 600_000;
        Replica own = withoutTheKey(1, aheadMs);
        Replica peer = new Replica(2, aheadMs).grow();
        own.damageAroundTheValue();

        own.repair(_ -> peer, EXPIRY_MS + 1);

        assertThat(own.recordsOfTheKey()).containsExactly("value", "tombstone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWholeCopyBeginsAgainWhenItsSourceChanges(boolean restarts) throws IOException {
        Replica own = withoutTheKey(1, NOW_MS);
        Replica less = new Replica(2, NOW_MS).grow();
        Replica same = withoutTheKey(3, NOW_MS);
        own.damageAroundTheValue();
        own.repairOne(less, EXPIRY_MS);
        own.repairOne(less, EXPIRY_MS);
        if (restarts) own.restart();

        own.repair(_ -> same, EXPIRY_MS);

        assertThat(own.recordsOfTheKey()).isEmpty();
    }

    @Test
    void sourcesThatDoNotFitAreNeverMixedHoweverOftenTheyTakeTurns() throws IOException {
        // Given: the one has the segment with the value whenever that is copied, and the other all later ones.
        Replica own = withoutTheKey(1, NOW_MS);
        Replica less = new Replica(2, NOW_MS).grow();
        Replica same = withoutTheKey(3, NOW_MS);
        own.damageAroundTheValue();

        // When
        for (int attempt = 0; attempt < 50; attempt++)
            own.repairOne(own.log.view().damagedFromOffset() <= 3 ? less : same, EXPIRY_MS);

        // Then
        assertThat(own.log.view().damaged()).isTrue();
        own.repair(_ -> same, EXPIRY_MS + 600_000);
        assertThat(own.recordsOfTheKey()).isEmpty();
    }

    @Test
    void aPeerThatHasCompactedPastTheTombstoneSuppliesOnlyTheDamagedRange() throws IOException {
        Replica own = withoutTheKey(1, NOW_MS);
        Replica peer = new Replica(2, NOW_MS).compact(NOW_MS).grow();
        own.damageAround(58, 63);

        own.repairOne(peer, EXPIRY_MS);

        assertThat(own.log.view().damage()).isEmpty();
        assertThat(own.recordsOfTheKey()).containsExactly("tombstone");
    }

    @Test
    void aSourceThatDoesNotTellItsLevelMayHaveRemovedWhateverItLacks() throws IOException {
        Replica own = new Replica(1, NOW_MS).grow();
        Replica older = withoutTheKey(2, NOW_MS);
        older.tellsItsLevel = false;
        own.damageAround(58, 63);

        own.repair(_ -> older, EXPIRY_MS);

        assertThat(own.recordsOfTheKey()).isEmpty();
        assertThat(own.log.view().compactionLevel().purgedEndOffset()).isGreaterThan(61);
    }

    @Test
    void aWholeCopyTakesSegmentsFromAllSourcesThatAreCompactedAlike() throws IOException {
        Replica own = withoutTheKey(1, NOW_MS);
        List<Replica> sources = List.of(new Replica(2, NOW_MS).grow(), new Replica(3, NOW_MS).grow());
        own.damageAroundTheValue();

        own.repair(attempt -> sources.get(attempt % 2), EXPIRY_MS);

        assertThat(own.recordsOfTheKey()).containsExactly("value", "tombstone");
    }

    @Test
    void aValueThatAnEarlierPassFindsRenewsItsCompactedTombstone() throws IOException {
        // Given: an older release has repaired the log, so nothing says that its compacted part has an old value.
        Replica own = new Replica(1, NOW_MS).compact(NOW_MS);
        Replica peer = new Replica(2, NOW_MS);
        own.damageAroundTheValue();
        own.repair(_ -> peer, NOW_MS);
        own.disk.kill();
        own.disk.delete(own.logs.directory().resolve("cleaner-state-checkpoint"));
        own.log = own.logs.with(TestLogs.compacting(80)).open(SETTINGS);
        for (int i = 0; i < 250; i++) own.append(Batches.record(NOW_MS, "new" + i, "other"));
        TestLogs.sync(own.log);
        assertThat(own.recordsOfTheKey()).containsExactly("value", "tombstone");

        // When
        own.compact(EXPIRY_MS);

        // Then
        assertThat(own.recordsOfTheKey()).containsExactly("tombstone");
        assertThat(own.grow().grow().compact(EXPIRY_MS + 1).recordsOfTheKey()).containsExactly("tombstone");
    }
}
