package io.chronik.tiers.restore.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitScanTest {
    private static final int PARTITIONS = 3;

    @ParameterizedTest
    @CsvSource({"1, 1000", "2, 1000", "1, 2"})
    void overlappingTransactionsAreWholeWhereverThePartitionsWereCut(int version, int maxCommits) {
        int committed = 0;
        for (int seed = 0; seed < 50; seed++) {
            // Given
            Random random = new Random(seed);
            History history = new History(random, version);
            List<CommitScan> scans = new ArrayList<>();
            for (List<ByteBuffer> log : history.logs) {
                CommitScan scan = new CommitScan(0, List.of(), log.size() - random.nextInt(12), maxCommits);
                log.forEach(batch -> scan.accept(batch, 0));
                scans.add(scan);
            }

            // When
            CommitScan.agree(scans);

            // Then
            for (Map<Integer, Integer> markers : history.commits) {
                long included = markers.entrySet().stream()
                        .filter(marker ->
                                marker.getValue() < scans.get(marker.getKey()).endOffset())
                        .count();
                assertThat(included).as("seed %d", seed).isIn(0L, 2L);
                if (included > 0) committed++;
            }
        }
        if (maxCommits > 2) assertThat(committed).as("of 3,000").isGreaterThan(2_000);
    }

    /// Three producers write 20 transactions each, to two partitions, in any interleaving.
    private static final class History {
        final List<List<ByteBuffer>> logs = Stream.<List<ByteBuffer>>generate(ArrayList::new)
                .limit(PARTITIONS)
                .toList();

        /// The offsets of each transaction's markers, by partition.
        final List<Map<Integer, Integer>> commits = new ArrayList<>();

        History(Random random, int version) {
            List<Deque<Runnable>> producers = new ArrayList<>();
            for (int id = 0; id < 3; id++) {
                producers.add(new ArrayDeque<>());
                for (int number = 0; number < 20; number++)
                    plan(producers.getLast(), id, number, version, random.nextInt(PARTITIONS));
            }
            while (!producers.isEmpty()) {
                producers.get(random.nextInt(producers.size())).removeFirst().run();
                producers.removeIf(Deque::isEmpty);
            }
        }

        private void plan(Deque<Runnable> steps, long id, int number, int version, int first) {
            short epoch = (short) (version == 2 ? number : 0);
            EndMarker marker = version == 2
                    ? new EndMarker(id, (short) (epoch + 1), 0, false)
                    : new EndMarker(id, epoch, 0, false, number);
            Map<Integer, Integer> markers = new HashMap<>();
            commits.add(markers);
            List<Integer> partitions = List.of(first, (first + 1) % PARTITIONS);
            for (int partition : partitions)
                steps.add(() -> append(
                        partition,
                        MemoryRecords.withTransactionalRecords(
                                        Compression.NONE, id, epoch, 0, new SimpleRecord(new byte[1]))
                                .buffer()));
            for (int partition : partitions)
                steps.add(() ->
                        markers.put(partition, append(partition, marker.batch(null, 1_000L * partition + number))));
        }

        private int append(int partition, ByteBuffer batch) {
            int offset = logs.get(partition).size();
            BatchHeader.assign(batch, offset, 0);
            logs.get(partition).add(batch);
            return offset;
        }
    }
}
