package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompactionSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.CommittedReader;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.TransactionHistory;
import io.chronik.log.producer.TransactionalProducer;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What compaction leaves of transactions: readers of committed records get the newest committed value of each key,
/// and a log that is read again knows which transactions are open.
class CompactedTransactionsTest {
    private static final long RETENTION_MS = 1_000;
    private static final LogSettings SETTINGS = settings();

    private SimulatedDisk disk;
    private TestLogs logs;
    private PartitionLog log;
    private TransactionalProducer producer;
    private long nowMs;

    private static LogSettings settings() {
        LogSettings compacted = TestSettings.compacted(900);
        CompactionSettings d = compacted.compaction();
        return compacted.withCompaction(new CompactionSettings(true, d.minLagMs(), d.maxLagMs(), 0, RETENTION_MS));
    }

    @BeforeEach
    void setUp() {
        disk = new SimulatedDisk();
        disk.createDirectories(Path.of("/data/partitions"));
        logs = new TestLogs(disk, Path.of("/data"));
        log = logs.open(SETTINGS);
        producer = new TransactionalProducer(9);
        nowMs = 10_000;
    }

    private SimpleRecord record(String key, @Nullable String value) {
        byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        return new SimpleRecord(nowMs, key.getBytes(StandardCharsets.UTF_8), bytes);
    }

    /// Completes the segment that grows: only complete ones are compacted.
    private void fill() throws IOException {
        int segments = segments();
        while (segments() == segments) {
            log.appendAsLeader(
                    MemoryRecords.withRecords(Compression.NONE, record("fill", "x")), 1, Origin.CLIENT, nowMs);
        }
        TestLogs.sync(log);
    }

    private int segments() {
        return ((LogState) log.view()).segments().size();
    }

    private boolean compact() {
        Optional<Compaction> compaction = log.compaction().prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs);
        if (compaction.isEmpty()) return false;
        compaction.get().run();
        log.compaction().complete(compaction.get());
        return true;
    }

    /// With something new in a complete segment, as it needs.
    private void compactAgain() throws IOException {
        fill();
        assertThat(compact()).isTrue();
    }

    private List<Long> markers() throws IOException {
        return TransactionHistory.of(log.view()).events().stream()
                .filter(event ->
                        event.kind() == TransactionHistory.Kind.ABORT || event.kind() == TransactionHistory.Kind.COMMIT)
                .map(TransactionHistory.Event::baseOffset)
                .toList();
    }

    /// The newest value of each key, as `records` have it.
    private static Map<String, String> table(List<Record> records) {
        Map<String, String> table = new TreeMap<>();
        for (Record record : records) {
            String key = text(record.key());
            if (record.hasValue()) table.put(key, text(record.value()));
            else table.remove(key);
        }
        return table;
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private Map<String, String> committed() throws IOException {
        long end = log.lastStableOffset(log.view().endOffset()).offset();
        Map<String, String> table =
                table(CommittedReader.read(log.view(), log.view().startOffset(), end, 1 << 20));
        table.remove("fill");
        return table;
    }

    @Test
    void abortedRecordsGoFirstAndTheirMarkerAfterItsDeleteHorizon() throws IOException {
        // Given
        producer.write(log, nowMs, record("a", "aborted"));
        producer.abort(log, nowMs);
        // Its last batch stays, however empty, as long as the producer is known.
        producer.write(log, nowMs, record("b", "kept"));
        producer.commit(log, nowMs);

        // Then
        compactAgain();
        assertThat(TransactionHistory.of(log.view()).events())
                .noneMatch(event -> event.baseOffset() == 0 && event.producerId() == producer.id);
        assertThat(markers()).containsExactly(1L, 3L);
        compactAgain();
        compactAgain();
        assertThat(markers()).as("before its delete horizon").containsExactly(1L, 3L);
        nowMs += RETENTION_MS;
        compactAgain();
        assertThat(markers()).containsExactly(3L);
        assertThat(committed()).isEqualTo(Map.of("b", "kept"));
    }

    /// The next leader may lack the marker, and abort the transaction in a promotion or a restore.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUncommittedMarkerReplacesNoValue(boolean restarts) throws IOException {
        producer.write(log, nowMs, record("a", "kept"));
        producer.commit(log, nowMs);
        producer.write(log, nowMs, record("a", "aborted later"));
        fill();
        long highWatermark = log.view().endOffset();
        producer.commit(log, nowMs);
        TestLogs.sync(log);
        if (restarts) {
            logs.stop(log);
            log = logs.open(SETTINGS);
        }

        log.compaction().prepare(highWatermark, Long.MAX_VALUE, nowMs).ifPresent(compaction -> {
            compaction.run();
            log.compaction().complete(compaction);
        });
        log.truncateTo(highWatermark);
        producer.abort(log, nowMs);

        assertThat(committed()).isEqualTo(Map.of("a", "kept"));
    }

    /// A marker whose records are gone still says where they began.
    @Test
    void whatAProducerCommitsBehindAnAbortedTransactionStays() throws IOException {
        // Given
        producer.write(log, nowMs, record("a", "aborted"));
        producer.abort(log, nowMs);
        producer.write(log, nowMs, record("a", "committed"));
        producer.commit(log, nowMs);
        producer.write(log, nowMs, record("b", "last"));
        producer.commit(log, nowMs);

        // When
        for (int i = 0; i < 4; i++) compactAgain();

        // Then
        assertThat(committed()).isEqualTo(Map.of("a", "committed", "b", "last"));
    }

    @Test
    void nothingBehindAnOpenTransactionIsTouched() throws IOException {
        // Given
        for (int i = 0; i < 3; i++) fill();
        long begin = log.view().endOffset();
        producer.write(log, nowMs, record("a", "open"));
        for (int i = 0; i < 5; i++) fill();
        List<String> before = TestLogs.readAll(log.view(), begin);

        // When
        compact();

        // Then
        assertThat(TestLogs.readAll(log.view(), begin)).isEqualTo(before);
        assertThat(TestLogs.readAll(log.view(), 0))
                .hasSizeLessThan((int) log.view().endOffset());
    }

    /// A checkpoint may be much older than what was compacted since.
    @Test
    void aTransactionOfWhichNothingIsLeftIsNotOpenAgain() throws IOException {
        // Given: the producer has expired, so that nothing of it has to stay.
        producer.write(log, nowMs, record("a", "aborted"));
        fill();
        Path snapshot = logs.directory().resolve(ProducerSnapshot.FILE);
        byte[] whileOpen = disk.content(snapshot);
        producer.abort(log, nowMs);
        nowMs += LogStoreOptions.defaults().producerIdExpirationMs() + 1;
        log.retention().deleteOldSegments(log.view().endOffset(), nowMs);
        // Without any producer, recovery would not read the snapshot.
        TransactionalProducer other = new TransactionalProducer(10);
        other.write(log, nowMs, record("b", "committed"));
        other.commit(log, nowMs);
        for (int i = 0; i < 4; i++) {
            compactAgain();
            nowMs += RETENTION_MS;
        }
        assertThat(TransactionHistory.of(log.view()).events()).noneMatch(event -> event.producerId() == producer.id);

        // When
        disk.kill();
        disk.replace(snapshot, whileOpen);
        log = logs.open(SETTINGS);

        // Then
        assertThat(log.lastStableOffset(log.view().endOffset()).blockedSinceMs())
                .isEqualTo(-1);
    }

    @Test
    void anEpochIsKnownAlsoWhenOnlyAMarkerHadIt() throws IOException {
        // Given
        producer.write(log, nowMs, record("a", "aborted"));
        producer.abort(log, nowMs);
        for (int i = 0; i < 5; i++) {
            compactAgain();
            nowMs += RETENTION_MS;
        }
        assertThat(markers()).as("some clients fail on an emptied marker").containsExactly(1L);

        // When
        disk.kill();
        disk.remove(logs.directory().resolve(ProducerSnapshot.FILE));
        log = logs.open(SETTINGS);

        // Then
        assertThat(log.view().producers())
                .singleElement()
                .satisfies(known -> assertThat(known.producerEpoch()).isEqualTo(producer.epoch()));
    }

    @Test
    void nothingBeyondTheMappedKeysIsTouched() throws IOException {
        // Given: a tombstone, an aborted record and markers, behind more keys than four compactions map.
        log = logs.with(TestLogs.compacting(2)).open(SETTINGS);
        for (int i = 0; i < 9 * KeyScan.MAX_PASSES; i++) producer.write(log, nowMs, record("key" + i, "old"));
        producer.commit(log, nowMs);
        long begin = log.view().endOffset();
        producer.write(log, nowMs, record("key1", "aborted"));
        producer.abort(log, nowMs);
        producer.write(log, nowMs, record("key0", null));
        producer.commit(log, nowMs);
        fill();
        ByteBuffer before = bytes(begin, begin + 4);

        // When
        for (int i = 0; i < 4; i++) {
            assertThat(compact()).isTrue();
            nowMs += RETENTION_MS;
        }

        // Then
        assertThat(log.view().cleanEndOffset()).isEqualTo(8L * KeyScan.MAX_PASSES);
        assertThat(bytes(begin, begin + 4)).isEqualTo(before);
        assertThat(committed()).doesNotContainKey("key0").containsEntry("key1", "old");
    }

    private ByteBuffer bytes(long fromOffset, long endOffset) throws IOException {
        ByteBuffer all = ByteBuffer.allocate((int) log.view().sizeBytes());
        for (long offset = fromOffset; offset < endOffset; offset++) {
            try (LogSlice batch = log.view().read(offset, Long.MAX_VALUE, 1, true)) {
                all.put(batch.copy());
            }
        }
        return all.flip();
    }

    // ---- All of it, at random ----

    /// What was written, by offset. A transaction's fate is in its list, which is shared by its records.
    private record Written(String key, @Nullable String value, List<Boolean> committed) {}

    @Test
    void theNewestCommittedValuesStayThroughAnyNumberOfPasses() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            setUp();
            new RandomRun(seed).run();
        }
    }

    @Test
    @Tag("slow")
    void theyAlsoStayWhenAPassMapsOnlySomeOfTheKeys() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            setUp();
            log = logs.with(TestLogs.compacting(1 + seed % 5)).open(SETTINGS);
            new RandomRun(seed).run();
        }
    }

    private final class RandomRun {
        private final int seed;
        private final Random random;
        private final List<TransactionalProducer> producers =
                List.of(new TransactionalProducer(11), new TransactionalProducer(12), new TransactionalProducer(13));
        private final Map<Long, Written> written = new TreeMap<>();
        private final Map<Long, List<Boolean>> fates = new HashMap<>();

        RandomRun(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        void run() throws IOException {
            for (int round = 0; round < 12; round++) {
                for (int i = 0; i < 25; i++) write();
                TestLogs.sync(log);
                long touchable = log.lastStableOffset(log.view().endOffset()).offset();
                for (int i = random.nextInt(4); i > 0; i--) compact();
                check(touchable);
                if (random.nextInt(3) == 0) reopen();
                check(touchable);
            }
        }

        private void write() {
            nowMs += random.nextInt(60);
            TransactionalProducer by = producers.get(random.nextInt(producers.size()));
            int dice = random.nextInt(10);
            long offset = log.view().endOffset();
            if (dice == 0) {
                SimpleRecord record = anyRecord();
                note(offset, List.of(true), record);
                log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), 1, Origin.CLIENT, nowMs);
            } else if (dice < 7 || !by.isOpen()) {
                SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(3)];
                for (int i = 0; i < records.length; i++) records[i] = anyRecord();
                note(offset, fates.computeIfAbsent(by.id, _ -> new ArrayList<>()), records);
                assertThat(by.write(log, nowMs, records)).isInstanceOf(Appended.class);
            } else {
                boolean commits = random.nextBoolean();
                assertThat(commits ? by.commit(log, nowMs) : by.abort(log, nowMs))
                        .isInstanceOf(Appended.class);
                Objects.requireNonNull(fates.remove(by.id)).add(commits);
            }
        }

        private SimpleRecord anyRecord() {
            return record("key" + random.nextInt(6), random.nextInt(4) == 0 ? null : "value" + random.nextInt(1000));
        }

        private void note(long offset, List<Boolean> committed, SimpleRecord... records) {
            for (int i = 0; i < records.length; i++) {
                String value = records[i].value() == null ? null : text(records[i].value());
                written.put(offset + i, new Written(text(records[i].key()), value, committed));
            }
        }

        /// Sometimes all has to be learned from the records.
        private void reopen() throws IOException {
            boolean recordsOnly = random.nextBoolean();
            disk.kill();
            for (String name : recordsOnly ? disk.list(logs.directory()) : List.<String>of()) {
                if (!name.endsWith(PartitionDirectory.LOG_SUFFIX))
                    disk.remove(logs.directory().resolve(name));
            }
            log = logs.open(SETTINGS);
        }

        private void check(long untouchedFrom) throws IOException {
            LogView view = log.view();
            String where = "seed " + seed + ", end " + view.endOffset();
            assertThat(TransactionHistory.of(view).open().keySet()).as(where).isEqualTo(fates.keySet());
            Map<String, String> expected = new TreeMap<>();
            long stableEnd = log.lastStableOffset(view.endOffset()).offset();
            written.forEach((offset, one) -> {
                if (offset >= stableEnd || !one.committed.contains(true)) return;
                if (one.value == null) expected.remove(one.key);
                else expected.put(one.key, one.value);
            });
            assertThat(committed()).as(where).isEqualTo(expected);
            checkUncommitted(view, untouchedFrom, where);
        }

        /// Those who read all get records as they were written, and all that may not have been touched.
        private void checkUncommitted(LogView view, long untouchedFrom, String where) throws IOException {
            Map<Long, String> left = new TreeMap<>();
            for (long next = view.startOffset(); next < view.endOffset(); ) {
                try (LogSlice slice = view.read(next, Long.MAX_VALUE, 1 << 20, true)) {
                    if (slice.sizeBytes() == 0) break;
                    for (var batch : MemoryRecords.readableRecords(slice.copy()).batches()) {
                        next = batch.nextOffset();
                        if (batch.isControlBatch()) continue;
                        for (Record record : batch) {
                            left.put(
                                    record.offset(),
                                    text(record.key()) + (record.hasValue() ? text(record.value()) : ""));
                        }
                    }
                }
            }
            written.forEach((offset, one) -> {
                String text = one.key + (one.value == null ? "" : one.value);
                if (offset >= untouchedFrom)
                    assertThat(left.get(offset)).as(where).isEqualTo(text);
                else assertThat(left.getOrDefault(offset, text)).as(where).isEqualTo(text);
            });
        }
    }
}
