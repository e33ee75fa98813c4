package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a compaction writes, and how it gets along with retention.
class CompactionWorkTest {
    private static final long NOW_MS = 2_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final Map<Integer, Long> latest = new TreeMap<>();
    private final Set<Path> written = new HashSet<>();
    private long nowMs = NOW_MS;

    @SuppressWarnings("NullAway.Init")
    private LogSettings settings;

    @SuppressWarnings("NullAway.Init")
    private PartitionLog log;

    private void open(int segmentBytes, int mappedKeys) {
        settings = TestSettings.compacted(segmentBytes)
                .withCompaction(new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 0, 1_000));
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.with(TestLogs.compacting(mappedKeys)).open(settings);
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.WRITE && path.toString().endsWith(".log.cleaned"))
                written.add(path);
        });
    }

    private void putAndRoll(IntStream keys) throws IOException {
        keys.forEach(key -> {
            latest.put(key, log.view().endOffset());
            var records = MemoryRecords.withRecords(Compression.NONE, Batches.record(1_000, "key" + key, "v"));
            assertThat(log.appendAsLeader(records, 1, Origin.CLIENT, NOW_MS)).isInstanceOf(Appended.class);
        });
        log.roll();
        TestLogs.sync(log);
    }

    private Compaction prepare() {
        return log.compaction()
                .prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs)
                .orElseThrow();
    }

    private Compaction compact() {
        Compaction compaction = prepare();
        compaction.run();
        log.compaction().complete(compaction);
        return compaction;
    }

    private List<Segment> segments() {
        return ((LogState) log.view()).segments();
    }

    private Path outputAt(long baseOffset) {
        return Path.of(logs.segment(baseOffset) + ".cleaned");
    }

    private void deleteFirstSegment() {
        log.advanceStartOffset(segments().getFirst().nextOffset());
        assertThat(log.retention().deleteOldSegments(log.view().endOffset(), NOW_MS))
                .isPositive();
    }

    private void assertOnlyTheLatestSurviveAPowerCut() throws IOException {
        long startOffset = log.view().startOffset();
        List<String> expected = latest.values().stream()
                .filter(offset -> offset >= startOffset)
                .sorted()
                .map(offset -> offset + "=v")
                .toList();
        assertThat(TestLogs.readAll(log.view(), startOffset)).isEqualTo(expected);
        assertThat(disk.list(logs.directory())).noneMatch(CompactionSwap::isLeftOver);
        disk.powerCut(new Random(1));
        assertThat(TestLogs.readAll(logs.open(settings).view(), startOffset)).isEqualTo(expected);
    }

    @Test
    void onlyASegmentThatLosesARecordIsWritten() throws IOException {
        open(1_000, 1_000);
        for (int i = 0; i < 50; i += 10) putAndRoll(IntStream.range(i, i + 10));
        putAndRoll(IntStream.concat(IntStream.range(50, 59), IntStream.of(25)));

        compact();

        assertThat(written).containsExactly(outputAt(20));
        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void theRemainsOfAnEarlierAttemptDoNotReplaceAnUnchangedSegment() throws IOException {
        open(1_000, 1_000);
        putAndRoll(IntStream.range(0, 10));
        disk.open(outputAt(0), true).close();

        compact();

        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void smallSegmentsAreMergedWithoutTheLargeOneBeforeThem() throws IOException {
        open(1 << 20, 10_000);
        putAndRoll(IntStream.range(0, 1_000));

        for (int key = 1_000; key < 1_005; key++) {
            putAndRoll(IntStream.of(key));
            compact();
        }

        assertThat(written).containsExactly(outputAt(1_000));
        assertThat(segments()).hasSize(2);
        assertOnlyTheLatestSurviveAPowerCut();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void severalMapsOfKeysTakeOneCompaction(int segmentBytes) throws IOException {
        open(segmentBytes, 40);
        putAndRoll(new Random(1).ints(300, 0, 150));

        assertThat(compact().isPartial()).isFalse();

        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void withoutRoomForMoreMarksTheNextCompactionGoesOn() throws IOException {
        open(100_000, 100);
        log.restartAt(4_000); // The only page of marks ends at 4,096.
        putAndRoll(new Random(1).ints(400, 0, 200));

        assertThat(compact().isPartial()).isTrue();
        while (log.view().cleanEndOffset() < log.view().endOffset()) compact();

        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void aFullHeapShrinksTheMap() {
        assertThat(KeyBudget.keys(1_600_000, 1 << 30, () -> 1 << 30)).isEqualTo(1_600_000);
        assertThat(KeyBudget.keys(1_600_000, 1 << 30, () -> 35_000_000)).isEqualTo(500_000);
        assertThat(KeyBudget.keys(1_600_000, 1 << 30, () -> 0)).isEqualTo(100_000);
    }

    @Test
    void retentionDeletesAtAnyStepOfACompactionWhichKeepsItsOtherWork() throws IOException {
        boolean wasDuring = true;
        for (int step = 1; wasDuring; step++) wasDuring = new CompactionWorkTest().deletesDuringCompaction(step);
    }

    private boolean deletesDuringCompaction(int step) throws IOException {
        open(1_000, 10);
        putAndRoll(new Random(1).ints(36, 0, 25));
        Compaction compaction = prepare();
        AtomicInteger left = new AtomicInteger(step);
        disk.faults((operation, _) -> {
            boolean counts = operation == SimulatedDisk.Operation.READ || operation == SimulatedDisk.Operation.WRITE;
            if (counts && left.decrementAndGet() == 0) deleteFirstSegment();
        });

        compaction.run();
        disk.faults(SimulatedDisk.Faults.NONE);
        if (left.get() > 0) deleteFirstSegment();
        log.compaction().complete(compaction);

        assertOnlyTheLatestSurviveAPowerCut();
        return left.get() <= 0;
    }

    @Test
    void retentionThatDeletesAPartOfAMergeSpoilsOnlyOneCompaction() throws IOException {
        open(100_000, 1_000);
        for (int i = 0; i < 5; i++) putAndRoll(IntStream.of(i, 9));

        for (int attempt = 0; attempt < 2; attempt++) {
            Compaction compaction = prepare();
            compaction.run();
            deleteFirstSegment();
            log.compaction().complete(compaction);
        }

        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void aSwapDoesNotCancelTheSnapshotThatAQueuedDeletionNeeds() throws IOException {
        // Given
        open(200, 100);
        List<Runnable> queued = new ArrayList<>();
        logs.background = queued::add;
        var batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 7, (short) 0, 0, Batches.record(1_000, "own", "v"));
        log.appendAsLeader(batch, 1, Origin.CLIENT, NOW_MS);
        for (int i = 0; i < 3; i++) putAndRoll(IntStream.of(1));
        deleteFirstSegment();
        List<Runnable> beforeSwap = List.copyOf(queued);

        // When
        compact();
        beforeSwap.forEach(Runnable::run);
        log = logs.open(settings);

        // Then
        assertThat(log.appendAsLeader(batch, 1, Origin.CLIENT, NOW_MS)).isInstanceOf(AppendResult.Duplicate.class);
    }

    private void compactATombstone() throws IOException {
        var tombstone = new SimpleRecord(1_000, new byte[1], null);
        log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, tombstone), 1, Origin.CLIENT, NOW_MS);
        putAndRoll(IntStream.of(0));
        compact();
    }

    @Test
    void anExpiredTombstoneAndSeveralMapsOfKeysTakeOneCompaction() throws IOException {
        open(1_000, 40);
        compactATombstone();
        putAndRoll(new Random(1).ints(200, 0, 150));
        nowMs += 1_000;

        assertThat(compact().isPartial()).isFalse();
        assertOnlyTheLatestSurviveAPowerCut();
    }

    @Test
    void aQueuedIndexIsWrittenForASegmentThatIsKept() throws IOException {
        // Given
        open(100_000, 1_000);
        List<Runnable> queued = new ArrayList<>();
        logs.background = queued::add;
        putAndRoll(IntStream.range(0, 200));

        // When
        compact();
        while (!queued.isEmpty()) queued.removeFirst().run();

        // Then
        assertThat(written).isEmpty();
        assertThat(disk.list(logs.directory())).contains("00000000000000000000.index");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tombstone", "min lag", "max lag", "roll"})
    void anIdleLogIsCheckedAFewTimesAndMissesNoDeadline(String trigger) throws IOException {
        // Given
        open(1_000, 40);
        if (trigger.equals("tombstone")) compactATombstone();
        else putAndRoll(IntStream.of(1));
        if (trigger.equals("roll")) {
            compact();
            var records = MemoryRecords.withRecords(Compression.NONE, Batches.record(1_000, "key", "v"));
            log.appendAsLeader(records, 1, Origin.CLIENT, NOW_MS);
            TestLogs.sync(log);
        }
        log.configure(settings.withCompaction(
                trigger.equals("min lag")
                        ? new LogSettings.CompactionSettings(true, 3_000, Long.MAX_VALUE, 0, 1_000)
                        : new LogSettings.CompactionSettings(true, 0, 2_999, 1, 1_000)));

        // When
        for (int checks = 0; log.compaction().dueEndOffset(log.view().endOffset(), nowMs) == 0; checks++) {
            assertThat(checks).isLessThan(15);
            nowMs += Math.max(1, log.compaction().idleMs(3_600_000, nowMs));
        }

        // Then
        assertThat(nowMs).isEqualTo(4_000);
    }
}
