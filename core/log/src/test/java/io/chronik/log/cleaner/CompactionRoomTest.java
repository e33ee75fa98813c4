package io.chronik.log.cleaner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.WaitingWork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a compaction needs of the disk: room, and reads.
class CompactionRoomTest {
    private static final long DAY_MS = 24L * 60 * 60 * 1000;
    private static final Path DATA = Path.of("/data");
    private static final Set<Operation> ALLOCATING = Set.of(Operation.WRITE, Operation.CREATE, Operation.RENAME);

    private final Map<String, Integer> expected = new TreeMap<>();
    private final Random random = new Random(1);
    private SimulatedDisk disk = new SimulatedDisk();
    private TestLogs logs = new TestLogs(disk, DATA);
    private LogSettings settings = TestSettings.compacted(1 << 30);
    private PartitionLog log = open();
    private int valueBytes = 1_000;

    @Test
    void liveKeysOfMoreThanHalfTheDiskAreOverwrittenAgainAndAgain() throws IOException {
        // Given
        disk.capacity(512 << 10);
        for (int key = 0; key < 300; key++) put("key" + key);
        AtomicLong leastFreeBytes = new AtomicLong(Long.MAX_VALUE);
        disk.faults((_, path) -> leastFreeBytes.accumulateAndGet(disk.usableBytes(path), Math::min));

        // When
        for (int round = 0; round < 10; round++) {
            for (int i = 0; i < 100; i++) put("key" + random.nextInt(300));
            long freeBytes = disk.usableBytes(DATA);
            compact(1_000);

            // Then
            assertThat(freeBytes - leastFreeBytes.getAndSet(Long.MAX_VALUE)).isLessThan(2 * (512 << 10) / 32);
        }
        assertThat(table()).isEqualTo(expected);
        assertThat(records()).hasSize(300);
    }

    @Test
    @Tag("slow")
    void aFullDiskAtAnyWriteEndsNothing() throws IOException {
        int failing = 0;
        for (boolean hasFailed = true; hasFailed; failing++) {
            // Given
            fillWithSeveralSteps();
            AtomicInteger left = new AtomicInteger(failing);
            disk.faults((operation, _) -> {
                if (ALLOCATING.contains(operation) && left.getAndDecrement() <= 0)
                    throw new IOException("No space left on device");
            });

            // When
            try {
                compact(1_000);
            } catch (LogFailure full) {
                assertThat(full.diskFull()).isTrue();
            }
            hasFailed = left.get() < 0;
            assertThat(log.appendFailure().isPresent()).isEqualTo(log.isBroken());
            disk.faults(SimulatedDisk.Faults.NONE);

            // Then
            put("key1");
            assertThat(log.appendFailure()).isEmpty();
            assertThat(table()).as("write %d", failing).isEqualTo(expected);
            compact(1_000);
            assertThat(records()).hasSize(expected.size() + 1);
            restart();
            assertThat(table()).as("write %d", failing).isEqualTo(expected);
        }
        assertThat(failing).isGreaterThan(50);
    }

    @Test
    @Tag("slow")
    void aPowerCutAtAnyOperationLosesNothing() throws IOException {
        int crashing = 0;
        for (boolean hasCrashed = true; hasCrashed; crashing++) {
            // Given
            fillWithSeveralSteps();
            AtomicInteger left = new AtomicInteger(crashing);
            disk.faults((operation, _) -> {
                if (operation != Operation.READ && left.getAndDecrement() <= 0) throw new SimulatedDisk.Crash();
            });

            // When
            try {
                compact(1_000);
                hasCrashed = false;
            } catch (SimulatedDisk.Crash crash) {
                hasCrashed = true;
            }
            restart();

            // Then
            assertThat(log.view().damaged()).isFalse();
            assertThat(table()).as("operation %d", crashing).isEqualTo(expected);
            compact(1_000);
            assertThat(records()).hasSize(expected.size() + 1);
        }
        assertThat(crashing).isGreaterThan(100);
    }

    @Test
    void aSegmentThatDoesNotFitWaitsAndSaysWhatItNeeds() throws IOException {
        // Given: written while the disk was larger
        for (int i = 0; i < 1_100; i++) put("key" + i % 1_000);
        disk.capacity(disk.usedBytes() + (600 << 10));

        // When
        compact(1_000);
        AtomicInteger reads = new AtomicInteger();
        disk.faults((_, _) -> reads.incrementAndGet());
        boolean isTriedAgain = prepare(1_000).isPresent();

        // Then
        assertThat(isTriedAgain).isFalse();
        assertThat(reads).hasValue(0);
        WaitingWork.Wait wait = logs.space().waits().getFirst();
        assertThat(wait.work()).isEqualTo("the compaction of orders-3");
        disk.capacity(disk.usedBytes() + wait.freeBytes() + (100 << 10));
        compact(1_000);
        assertThat(records()).hasSize(1_000);
    }

    @Test
    void aFailureIsReportedOnlyUntilTheDiskTakesWritesAgain() throws IOException {
        // Given: too little is dirty for a compaction that nobody presses for
        for (int i = 0; i < 100; i++) put("key" + i);
        compact(1_000);
        put("key0");
        disk.faults((operation, path) -> {
            if (operation == Operation.WRITE && path.toString().endsWith(".cleaned")) throw new IOException("broken");
        });
        for (int i = 0; i < 3; i++) compact(1_000);
        assertThat(log.compaction().failure()).contains("broken");

        // When
        disk.faults(SimulatedDisk.Faults.NONE);
        Compaction retry = log.compaction().prepare(101, Long.MAX_VALUE, 1_000).orElseThrow();
        retry.run();
        log.compaction().complete(retry);

        // Then
        assertThat(log.compaction().failure()).isEmpty();
    }

    @Test
    void aDiskThatStaysShortDoesNotRollSmallSegments() throws IOException {
        for (int i = 0; i < 100; i++) put("key" + i);
        log.compaction().press();
        put("another");

        log.compaction().press();

        assertThat(log.view().sealedEndOffset()).isEqualTo(100);
    }

    @Test
    void aSegmentWithoutAnyOfTheNewKeysIsNotRead() throws IOException {
        // Given
        fillLargeSegments();
        Set<Path> read = new TreeSet<>();
        long dirtyOffset = log.view().endOffset();
        put("key0");
        put("another");

        // When
        disk.faults((operation, path) -> {
            if (operation == Operation.READ && path.toString().endsWith(".log")) read.add(path);
        });
        compact(1_000);
        disk.faults(SimulatedDisk.Faults.NONE);

        // Then
        List<Segment> segments = ((LogState) log.view()).segments();
        assertThat(segments).hasSizeGreaterThan(4);
        assertThat(read).containsExactly(logs.segment(0), logs.segment(dirtyOffset));
        assertThat(table()).isEqualTo(expected);
        assertThat(records()).hasSize(expected.size());
    }

    @Test
    void aDamagedKeyListIsNotBelieved() throws IOException {
        fillLargeSegments();
        disk.corrupt(logs.directory().resolve("00000000000000000000.keys.tmp"), 3, 1);

        put("key0");
        compact(1_000);

        assertThat(records()).hasSize(expected.size());
    }

    @Test
    void aTombstoneExpiresAlthoughNoNewKeyIsInItsSegment() throws IOException {
        // Given
        fillLargeSegments();
        append("key0", null);
        for (int key = 0; key < 30; key++) put("later" + key);
        compact(1_000);

        // When
        put("another");
        compact(3 * DAY_MS);

        // Then
        assertThat(records()).hasSize(expected.size());
    }

    @Test
    void aTombstoneStaysWhenAnInterruptedCompactionHasRemovedItsValue() throws IOException {
        // Given: a copied tombstone that has expired, behind its value
        fillWithSeveralSteps();
        var tombstone = MemoryRecords.builder(
                ByteBuffer.allocate(200),
                Compression.NONE,
                TimestampType.CREATE_TIME,
                log.view().endOffset());
        tombstone.append(1_000, "key4".getBytes(UTF_8), null);
        ByteBuffer batch = tombstone.build().buffer();
        BatchHeader.assign(batch, log.view().endOffset(), 1);
        BatchHeader.setDeleteHorizon(batch, 0, 1_000);
        BatchHeader.stamp(batch, 0, false, 1_000);
        log.appendAsFollower(MemoryRecords.readableRecords(batch), LogHistory.NONE, 1_000);
        Compaction first = prepare(DAY_MS).orElseThrow();
        first.run();
        log.compaction().complete(first);
        assertThat(keys()).filteredOn("key4"::equals).hasSize(1);

        // When
        restart();
        compact(DAY_MS);

        // Then: a consumer may just have read the value
        assertThat(keys()).contains("key4");
        put("another");
        compact(3 * DAY_MS);
        assertThat(keys()).doesNotContain("key4");
    }

    private List<String> keys() throws IOException {
        return records().stream()
                .map(record -> UTF_8.decode(record.key()).toString())
                .toList();
    }

    private void fillLargeSegments() throws IOException {
        settings = TestSettings.compacted(310_000);
        valueBytes = 10_000;
        log = open();
        for (int key = 0; key < 120; key++) put("key" + key);
        compact(1_000);
    }

    /// On a disk that is short, so that each segment is a step. One key is deleted.
    private void fillWithSeveralSteps() throws IOException {
        disk = new SimulatedDisk();
        disk.capacity(320 << 10);
        disk.foreignBytes(240 << 10);
        logs = new TestLogs(disk, DATA);
        log = open();
        expected.clear();
        for (int i = 0; i < 36; i++) put("key" + (i % 3 == 0 ? 1 : i));
        append("key2", null);
        TestLogs.sync(log);
    }

    private PartitionLog open() {
        disk.createDirectories(DATA.resolve("partitions"));
        return logs.open(settings);
    }

    private void restart() {
        disk.faults(SimulatedDisk.Faults.NONE);
        disk.powerCut(random);
        log = logs.open(settings);
    }

    private void put(String key) {
        byte[] value = new byte[valueBytes];
        ByteBuffer.wrap(value).putInt(random.nextInt());
        append(key, value);
    }

    private void append(String key, byte @Nullable [] value) {
        var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1_000, key.getBytes(UTF_8), value));
        log.appendAsLeader(records, 1, Origin.CLIENT, 1_000);
        if (value == null) expected.remove(key);
        else expected.put(key, ByteBuffer.wrap(value).getInt());
    }

    private Optional<Compaction> prepare(long nowMs) throws IOException {
        TestLogs.sync(log);
        log.roll();
        log.compaction().press();
        return log.compaction().prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs);
    }

    private void compact(long nowMs) throws IOException {
        for (var due = prepare(nowMs); due.isPresent(); due = due.filter(Compaction::hasNextStep)) {
            due.get().run();
            log.compaction().complete(due.get());
        }
    }

    private Map<String, Integer> table() throws IOException {
        Map<String, Integer> table = new TreeMap<>();
        for (Record record : records()) {
            String key = UTF_8.decode(record.key()).toString();
            if (record.hasValue()) table.put(key, record.value().getInt());
            else table.remove(key);
        }
        return table;
    }

    private List<Record> records() throws IOException {
        List<Record> records = new ArrayList<>();
        for (long next = 0; next < log.view().endOffset(); ) {
            try (LogSlice slice = log.view().read(next, Long.MAX_VALUE, 1 << 20, true)) {
                for (var batch : MemoryRecords.readableRecords(slice.copy()).batches()) {
                    batch.forEach(records::add);
                    next = batch.nextOffset();
                }
            }
        }
        return records;
    }
}
