package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.config.LogSettings;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a log knows of its transactions is what its batches say, whatever happened to it: compared with a
/// [TransactionHistory] for ranges of all kinds, read as a consumer does.
@Tag("slow")
class TransactionsTest {
    private static final TopicIdPartition FOLLOWER =
            new TopicIdPartition(new Uuid(8, 8), new TopicPartition("follower", 0));
    private static final LogSettings SETTINGS = TestSettings.segmentBytes(1500);
    private static final int SEEDS = 6;
    private static final int STEPS = 150;

    private SimulatedDisk disk;
    private TestLogs logs;
    private Random random;
    private List<TransactionalProducer> producers;
    private PartitionLog log;
    private long nowMs;

    @BeforeEach
    void setUp() {
        begin(0);
    }

    private void begin(int seed) {
        disk = new SimulatedDisk();
        disk.createDirectories(Path.of("/data/partitions"));
        logs = new TestLogs(disk, Path.of("/data"));
        log = logs.open(SETTINGS);
        random = new Random(seed);
        producers = List.of(
                new TransactionalProducer(11),
                new TransactionalProducer(12),
                new TransactionalProducer(13),
                new TransactionalProducer(14));
        nowMs = 10_000;
    }

    /// Transactions of several producers, long and short ones, and records of none.
    private void write() throws IOException {
        for (int i = 0; i < STEPS; i++) {
            nowMs += 10;
            TransactionalProducer producer = producers.get(random.nextInt(producers.size()));
            int dice = random.nextInt(10);
            AppendResult result;
            if (dice == 0)
                result = log.appendAsLeader(Batches.of(nowMs, "plain"), 1, PartitionLog.Origin.CLIENT, nowMs);
            else if (!producer.isOpen() || dice < 7) result = producer.write(log, nowMs, records());
            else if (dice < 8) result = producer.commit(log, nowMs);
            else result = producer.abort(log, nowMs);
            assertThat(result).isInstanceOf(AppendResult.Appended.class);
            if (dice == 9) TestLogs.sync(log);
        }
        TestLogs.sync(log);
    }

    private SimpleRecord[] records() {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(3)];
        for (int i = 0; i < records.length; i++)
            records[i] = Batches.record(nowMs, "k" + i, "x".repeat(random.nextInt(80)));
        return records;
    }

    enum Event {
        NOTHING,
        CLEAN_STOP,
        CRASH,
        CRASH_WITHOUT_CHECKPOINT,
        INDEXES_LOST,
        INDEXES_DAMAGED,
        TRUNCATION,
        DELETED_RECORDS,
        RETENTION,
        REPLICATION
    }

    @ParameterizedTest
    @EnumSource(Event.class)
    void readersOfCommittedRecordsSeeAllOfThemAndNoOthersAfter(Event event) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            // Given
            begin(seed);
            write();
            TransactionHistory history = TransactionHistory.of(log.view());
            assertThat(history.open()).hasSizeGreaterThan(0);

            // When
            TransactionHistory expected = happens(event, history);

            // Then
            compare(expected, seed);
            for (TransactionalProducer producer : producers) producer.goOnWith(log.view());
            write();
            compare(with(expected, TransactionHistory.of(log.view())), seed);
        }
    }

    /// Returns the history that is left.
    private TransactionHistory happens(Event event, TransactionHistory history) throws IOException {
        switch (event) {
            case NOTHING -> {}
            case CLEAN_STOP -> {
                logs.stop(log);
                log = logs.open(SETTINGS);
            }
            case CRASH -> {
                disk.powerCut(random);
                log = logs.open(SETTINGS);
            }
            case CRASH_WITHOUT_CHECKPOINT -> {
                disk.kill();
                for (String name : disk.list(logs.directory())) {
                    if (!name.endsWith(PartitionDirectory.LOG_SUFFIX))
                        disk.remove(logs.directory().resolve(name));
                }
                log = logs.open(SETTINGS);
            }
            case INDEXES_LOST -> {
                logs.stop(log);
                for (Path index : abortedIndexes()) disk.remove(index);
                log = logs.open(SETTINGS);
            }
            case INDEXES_DAMAGED -> {
                logs.stop(log);
                for (Path index : abortedIndexes()) disk.corrupt(index, 9, 1);
                log = logs.open(SETTINGS);
            }
            case TRUNCATION -> {
                long end = log.view().endOffset();
                log.truncateTo(end / 2 + random.nextLong(end / 2));
                return history.before(log.view().endOffset());
            }
            case DELETED_RECORDS ->
                log.advanceStartOffset(random.nextLong(log.view().endOffset()));
            case RETENTION -> {
                log.advanceStartOffset(random.nextLong(log.view().endOffset()));
                log.retention().deleteOldSegments(log.view().endOffset(), nowMs);
                disk.kill();
                log = logs.open(SETTINGS);
            }
            case REPLICATION -> log = replica();
        }
        return history;
    }

    private List<Path> abortedIndexes() {
        List<Path> indexes = disk.list(logs.directory()).stream()
                .filter(name -> name.endsWith(PartitionDirectory.ABORTED_INDEX_SUFFIX))
                .map(name -> logs.directory().resolve(name))
                .toList();
        assertThat(indexes).isNotEmpty();
        return indexes;
    }

    /// Another log that has fetched all of this one, in responses of other sizes than those of the appends.
    private PartitionLog replica() throws IOException {
        PartitionLog follower = logs.open(FOLLOWER, TestSettings.segmentBytes(2500));
        while (follower.view().endOffset() < log.view().endOffset()) {
            try (LogSlice slice = log.view().read(follower.view().endOffset(), Long.MAX_VALUE, 700, true)) {
                ByteBuffer fetched = slice.copy();
                assertThat(follower.appendAsFollower(MemoryRecords.readableRecords(fetched), nowMs))
                        .isInstanceOf(PartitionLog.FollowerAppend.Appended.class);
            }
        }
        TestLogs.sync(follower);
        return follower;
    }

    /// `earlier`, and what `later` has besides.
    private static TransactionHistory with(TransactionHistory earlier, TransactionHistory later) {
        List<TransactionHistory.Event> all = new ArrayList<>(earlier.events());
        long end = all.getLast().lastOffset() + 1;
        later.events().stream().filter(event -> event.baseOffset() >= end).forEach(all::add);
        return new TransactionHistory(all);
    }

    private void compare(TransactionHistory expected, int seed) throws IOException {
        LogView view = log.view();
        long start = view.startOffset();
        long end = view.endOffset();
        long stableEnd = log.lastStableOffset(end).offset();
        assertThat(stableEnd).as("last stable offset, seed %d", seed).isEqualTo(expected.lastStableOffset(start, end));
        assertThat(open(view)).as("open transactions, seed %d", seed).isEqualTo(expected.open());
        // What can be read ends with a whole batch.
        List<Long> ends = expected.events().stream()
                .map(event -> event.lastOffset() + 1)
                .filter(offset -> offset > start && offset <= stableEnd)
                .toList();
        for (int i = 0; i < 25 && !ends.isEmpty(); i++) {
            long to = i == 0 ? stableEnd : ends.get(random.nextInt(ends.size()));
            long from = i == 0 ? start : start + random.nextLong(to - start);
            Set<Long> seen = new HashSet<>();
            for (Record record : CommittedReader.read(view, from, to, 1 + random.nextInt(2000)))
                seen.add(record.offset());
            assertThat(seen)
                    .as("committed in [%d, %d), seed %d", from, to, seed)
                    .isEqualTo(expected.committed(from, to));
        }
    }

    private static Map<Long, Long> open(LogView view) {
        Map<Long, Long> open = new TreeMap<>();
        for (ActiveProducer producer : view.producers()) {
            if (producer.transactionStart() >= 0) open.put(producer.producerId(), producer.transactionStart());
        }
        return open;
    }
}
