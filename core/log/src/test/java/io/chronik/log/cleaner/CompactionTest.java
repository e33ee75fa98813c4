package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.OddBatch;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CompactionTest {
    private static final long DAY_MS = 24L * 60 * 60 * 1000;
    private static final LogSettings SETTINGS = TestSettings.compacted(1500);
    private static final LogSettings HALF_SEGMENTS = TestSettings.compacted(750);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final Map<String, String> expected = new TreeMap<>();
    private PartitionLog log;

    @BeforeEach
    void setUp() {
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.open(SETTINGS);
    }

    private void put(String key, String value) {
        expected.put(key, value);
        append(new SimpleRecord(1000, bytes(key), bytes(value)));
    }

    private void delete(String key) {
        expected.remove(key);
        append(new SimpleRecord(1000, bytes(key), null));
    }

    private void append(SimpleRecord record) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, record);
        assertThat(log.appendAsLeader(records, 1, Origin.CLIENT, 2000)).isInstanceOf(Appended.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void putMany(int count) throws IOException {
        Random random = new Random(count);
        for (int i = 0; i < count; i++) put("key" + random.nextInt(10), "value" + i);
        TestLogs.sync(log);
    }

    private long compact(long nowMs) {
        Optional<Compaction> compaction = log.compaction().prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs);
        if (compaction.isEmpty()) return -1;
        compaction.get().run();
        return log.compaction().complete(compaction.get());
    }

    /// The newest value of each key, by offset; tombstones remove it.
    private static Map<String, String> table(LogView view) throws IOException {
        Map<String, String> table = new TreeMap<>();
        for (Record record : records(view)) {
            String key = StandardCharsets.UTF_8.decode(record.key()).toString();
            ByteBuffer value = record.value();
            if (value == null) table.remove(key);
            else table.put(key, StandardCharsets.UTF_8.decode(value).toString());
        }
        return table;
    }

    private static Iterable<Record> records(LogView view) throws IOException {
        ByteBuffer all = ByteBuffer.allocate((int) view.sizeBytes());
        long next = view.startOffset();
        while (next < view.endOffset()) {
            try (LogSlice slice = view.read(next, Long.MAX_VALUE, 1 << 20, true)) {
                if (slice.sizeBytes() == 0) break;
                ByteBuffer bytes = slice.copy();
                for (int at = 0; at < bytes.limit(); at += (int) BatchHeader.sizeBytes(bytes, at)) {
                    next = BatchHeader.lastOffset(bytes, at) + 1;
                }
                all.put(bytes);
            }
        }
        return MemoryRecords.readableRecords(all.flip()).records();
    }

    private static int count(Iterable<Record> records) {
        return (int) StreamSupport.stream(records.spliterator(), false).count();
    }

    @Test
    void keepsTheNewestValueOfEachKeyAtItsOffset() throws IOException {
        // Given
        putMany(200);
        int before = count(records(log.view()));

        // When
        long saved = compact(2000);

        // Then
        assertThat(saved).isPositive();
        assertThat(count(records(log.view()))).isLessThan(before / 3);
        assertThat(table(log.view())).isEqualTo(expected);
        assertThat(log.view().endOffset()).isEqualTo(200);
        assertThat(table(logs.open(SETTINGS).view())).isEqualTo(expected);
    }

    @Test
    void readsAtAnyOffsetFindTheNextRecordThatIsLeft() throws IOException {
        // Given
        putMany(200);
        compact(2000);

        // Then
        for (long offset = 0; offset < 200; offset++) {
            try (LogSlice slice = log.view().read(offset, 200, 100, true)) {
                ByteBuffer bytes = slice.copy();
                assertThat(BatchHeader.lastOffset(bytes, 0)).isGreaterThanOrEqualTo(offset);
            }
        }
    }

    @Test
    void waitsUntilEnoughHasChanged() throws IOException {
        // Given
        putMany(200);
        compact(2000);
        put("key1", "again");
        TestLogs.sync(log);

        // When
        long saved = compact(2000);

        // Then
        assertThat(saved).isEqualTo(-1);
    }

    @Test
    void neverTouchesRecordsAboveTheHighWatermark() throws IOException {
        // Given
        putMany(200);

        // When
        Optional<Compaction> compaction = log.compaction().prepare(3, Long.MAX_VALUE, 2000);

        // Then
        assertThat(compaction).isEmpty();
    }

    @Test
    void keepsATombstoneUntilItsTimeIsUp() throws IOException {
        // Given
        putMany(100);
        delete("key3");
        putMany(99);
        for (int i = 0; i < 60; i++) delete("key4");
        putMany(98);
        expected.remove("key3");
        expected.remove("key4");
        for (int i = 0; i < 40; i++) delete(i % 2 == 0 ? "key3" : "key4");
        putManyOthers(60);

        // When
        compact(2000);
        int withTombstones = tombstones();
        putManyOthers(150);
        compact(2000 + 2 * DAY_MS);

        // Then
        assertThat(withTombstones).isEqualTo(2);
        assertThat(tombstones()).isZero();
        assertThat(table(log.view())).isEqualTo(expected);
    }

    /// Times before 1970, large keys, several records in a batch: what a log has taken can be compacted.
    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void compactsWhateverAProducerMaySend(CompressionType type) throws IOException {
        // Given
        byte[] large = new byte[5_000];
        for (int i = 0; i < 6; i++) {
            OddBatch batch = OddBatch.at(-5)
                    .record(bytes("old"), bytes("value" + i))
                    .record(0, -(1L << 62), 1, bytes("older"), bytes("value" + i), bytes("header"), OddBatch.NULL)
                    .record(0, 0, 2, bytes("once" + i), bytes("kept"))
                    .record(0, 1 << 20, 3, bytes("gone"), OddBatch.NULL);
            if (type != CompressionType.NONE) batch.record(large, large);
            MemoryRecords records = MemoryRecords.readableRecords(batch.build(type));
            assertThat(log.appendAsLeader(records, 1, Origin.CLIENT, 2000)).isInstanceOf(Appended.class);
        }
        putManyOthers(150);
        Map<String, String> before = table(log.view());
        Map<String, Long> times = times();

        // When
        long saved = compact(2000);

        // Then
        assertThat(saved).isPositive();
        assertThat(table(log.view())).isEqualTo(before);
        assertThat(times()).isEqualTo(times);
        assertThat(count(records(log.view()))).isLessThan(100);
        assertThat(tombstones()).isEqualTo(1);
        putManyOthers(150);
        compact(2000 + 2 * DAY_MS);
        assertThat(tombstones()).isZero();
        assertThat(table(log.view())).isEqualTo(before);
    }

    @Test
    void aTombstoneBeyondTheMappedKeysOutlivesTheOldValueOfItsKey() throws IOException {
        // Given: a compaction maps an eighth of the keys between a value and its tombstone.
        log = logs.with(TestLogs.compacting(3)).open(SETTINGS);
        put("deleted", "old");
        for (int i = 0; i < 200; i++) put("other" + i, "value");
        delete("deleted");
        putMany(600);

        // When, Then: each compaction runs after the delete horizons that the one before has set.
        for (long nowMs = 2000; compact(nowMs) >= 0; nowMs += 2 * DAY_MS)
            assertThat(table(log.view())).isEqualTo(expected);
        assertThat(log.view().cleanEndOffset()).isGreaterThan(201);
    }

    @Test
    void aPassThatPurgesBelowThePurgedEndIsCounted() throws IOException {
        // Given: the earlier tombstone expires later, because the clock was ahead.
        delete("early");
        putMany(100);
        compact(2000 + 5 * DAY_MS);
        delete("late");
        putMany(300);
        compact(2000);
        compact(2000 + 2 * DAY_MS);
        LogView before = log.view();
        assertThat(tombstones()).isOne();

        // When
        compact(2000 + 7 * DAY_MS);

        // Then
        assertThat(tombstones()).isZero();
        assertThat(log.view().cleanEndOffset()).isEqualTo(before.cleanEndOffset());
        assertThat(log.view().compactionLevel()).isEqualTo(before.compactionLevel());
        assertThat(log.view().compactionCount()).isGreaterThan(before.compactionCount());
    }

    @Test
    void anExpiredTombstoneGoesAlthoughTheNewKeysFillTheMap() throws IOException {
        log = logs.with(TestLogs.compacting(40)).open(SETTINGS);
        delete("deleted");
        putMany(100);
        compact(2000);
        for (int i = 0; i < 150; i++) put("new" + i, "value");
        TestLogs.sync(log);

        compact(2000 + 2 * DAY_MS);

        assertThat(tombstones()).isZero();
        assertThat(table(log.view())).isEqualTo(expected);
    }

    @Test
    void moreExpiredTombstonesThanTheMapHoldsGoInSeveralCompactions() throws IOException {
        // Given
        log = logs.with(TestLogs.compacting(40)).open(SETTINGS);
        for (int i = 0; i < 100; i++) delete("deleted" + i);
        putMany(600);
        for (int i = 0; i < 3; i++) compact(2000);
        assertThat(tombstones()).isEqualTo(100);

        // When
        putMany(900);
        for (int i = 0; i < 5; i++) assertThat(compact(2000 + 2 * DAY_MS)).isPositive();

        // Then
        assertThat(compact(2000 + 2 * DAY_MS)).as("a further compaction").isNegative();
        assertThat(tombstones()).isZero();
        assertThat(table(log.view())).isEqualTo(expected);
    }

    @Test
    void aCompactionSaysWhetherItHasLeftKeysForTheNext() throws IOException {
        log = logs.with(TestLogs.compacting(2))
                .open(SETTINGS.withCompaction(
                        new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 0.01, DAY_MS)));
        for (int i = 0; i < 30; i++) put("key" + i, "value");
        TestLogs.sync(log);
        log.roll();
        List<Boolean> partial = new ArrayList<>();

        for (Compaction next;
                (next = log.compaction().prepare(30, Long.MAX_VALUE, 3000).orElse(null)) != null; ) {
            next.run();
            log.compaction().complete(next);
            partial.add(next.isPartial());
        }

        assertThat(partial).startsWith(true).endsWith(false);
    }

    @Test
    void theLongestDeleteRetentionKeepsTombstonesForEver() throws IOException {
        // Given
        log = logs.open(SETTINGS.withCompaction(
                new LogSettings.CompactionSettings(true, 0, Long.MAX_VALUE, 0.5, Long.MAX_VALUE)));
        delete("deleted");

        // When
        for (long years = 0; years < 3; years++) {
            putMany(300);
            assertThat(compact(2000 + years * 365 * DAY_MS)).isPositive();
        }

        // Then
        assertThat(tombstones()).isOne();
        assertThat(times()).containsEntry("deleted", 1000L);
    }

    /// The timestamp of the newest record of each key.
    private Map<String, Long> times() throws IOException {
        Map<String, Long> times = new TreeMap<>();
        for (Record record : records(log.view())) {
            times.put(StandardCharsets.UTF_8.decode(record.key()).toString(), record.timestamp());
        }
        return times;
    }

    private void putManyOthers(int count) throws IOException {
        for (int i = 0; i < count; i++) put("other" + i % 5, "value" + i);
        TestLogs.sync(log);
    }

    private int tombstones() throws IOException {
        int count = 0;
        for (Record record : records(log.view())) if (!record.hasValue()) count++;
        return count;
    }

    @Test
    void keepsTheLastSequenceOfEachProducer() throws IOException {
        // Given
        log.appendAsLeader(Batches.idempotent(9, 0, 0, "mine"), 1, Origin.CLIENT, 2000);
        for (int i = 0; i < 100; i++) put("k0", "newer" + i);
        TestLogs.sync(log);
        compact(2000);

        // When
        disk.remove(logs.directory().resolve(ProducerSnapshot.FILE));
        PartitionLog reopened = logs.open(SETTINGS);

        // Then
        assertThat(reopened.appendAsLeader(Batches.idempotent(9, 0, 0, "mine"), 1, Origin.CLIENT, 2000))
                .isEqualTo(new Duplicate(0, 0, -1));
    }

    @Test
    void isGivenUpWhenTheLogWasTruncatedMeanwhile() throws IOException {
        // Given
        putMany(200);
        Compaction compaction =
                log.compaction().prepare(200, Long.MAX_VALUE, 2000).orElseThrow();
        compaction.run();

        // When
        log.truncateTo(20);
        long saved = log.compaction().complete(compaction);

        // Then
        assertThat(saved).isZero();
        assertThat(log.view().endOffset()).isEqualTo(20);
        assertThat(count(records(log.view()))).isEqualTo(20);
    }

    @Test
    void aViewFromBeforeStillAnswers() throws IOException {
        // Given
        putMany(200);
        LogView before = log.view();
        log.close();
        log = logs.open(SETTINGS);
        LogView old = log.view();

        // When
        compact(2000);

        // Then
        assertThat(before.endOffset()).isEqualTo(200);
        assertThat(table(old)).isEqualTo(expected);
    }

    @Test
    void whatACleanStopKnewOfTheOldSegmentsIsNotTrustedOfTheNewOnes() throws IOException {
        // Given: two small segments, the second with half of the first one's keys, so that the new one has the
        // first one's name and size.
        log = logs.open(HALF_SEGMENTS);
        int batches = batchesOfASegment();
        for (int i = 0; i < batches; i++) put("key" + (10 + i), "value" + (100 + i));
        for (int i = 0; i <= batches; i++) put("key" + (11 + i % (batches / 2)), "value" + (200 + i));
        TestLogs.sync(log);
        long active = segments().getLast().baseOffset();
        logs.stop(log);
        log = logs.open(SETTINGS);
        int before = segments().getFirst().sizeBytes();

        // When
        long saved = compact(2000);
        int after = segments().getFirst().sizeBytes();
        int segmentsAfter = segments().size();
        disk.powerCut(new Random(1));
        log = logs.open(SETTINGS);

        // Then
        assertThat(saved).isPositive();
        assertThat(active).isEqualTo(2L * batches);
        assertThat(segmentsAfter).isEqualTo(2);
        assertThat(after).isEqualTo(before);
        try (LogSlice slice = log.view().read(active - 1, active, 1 << 20, true)) {
            assertThat(slice.baseOffset()).isEqualTo(active - 1);
            assertThat(slice.sizeBytes()).isPositive();
        }
    }

    private static int batchesOfASegment() {
        CompactionTest probe = new CompactionTest();
        probe.setUp();
        probe.log = probe.logs.open(HALF_SEGMENTS);
        while (probe.segments().size() < 2) probe.put("key10", "value100");
        return (int) probe.segments().getLast().baseOffset();
    }

    private List<Segment> segments() {
        return ((LogState) log.view()).segments();
    }

    @Test
    @Tag("slow")
    void survivesAPowerCutAtEveryStep() throws IOException {
        for (int crashAt = 1; ; crashAt++) {
            for (int seed = 0; seed < 5; seed++) {
                // Given
                CompactionTest run = new CompactionTest();
                SimulatedDisk fresh = run.disk;
                run.setUp();
                // The first segment stays as it is.
                for (int i = 0; i < 30; i++) run.put("once" + i, "value");
                run.putMany(90);
                if (seed % 2 == 1) {
                    run.logs.stop(run.log);
                    run.log = run.logs.open(SETTINGS);
                }
                AtomicInteger steps = new AtomicInteger(crashAt);
                fresh.faults((operation, path) -> {
                    if (operation != SimulatedDisk.Operation.READ && steps.decrementAndGet() < 0) {
                        throw new IOException("Input/output error");
                    }
                });

                // When
                try {
                    run.compact(2000);
                } catch (LogFailure expectedAtSomeSteps) {
                    assertThat(steps.get()).isNegative();
                }
                boolean finished = steps.get() >= 0;
                fresh.faults(SimulatedDisk.Faults.NONE);
                fresh.powerCut(new Random(seed));
                run.logs.failure.set(null);
                run.log = run.logs.open(SETTINGS);

                // Then
                assertThat(run.log.view().damage())
                        .as("crash at step %d", crashAt)
                        .isEmpty();
                assertThat(run.log.view().endOffset()).isEqualTo(120);
                assertThat(table(run.log.view()))
                        .as("crash at step %d", crashAt)
                        .isEqualTo(run.expected);
                if (finished && seed == 4) return;
            }
        }
    }
}
