package io.chronik.admin.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.record.PartitionSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NextRecordTest {
    private static final long NOW_MS = 100_000;

    private final Partition partition = new Partition();

    /// See [Partition#append] for the notation. The record at offset n is 100 - n seconds old.
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a plain record                                   | p p            | 1 | 99
            a record inside a compressed batch               | z              | 2 | 98
            only a commit marker                             | 1 c1           | 1 | 0
            only an aborted transaction                      | 1 c1 1 1 a1    | 1 | 0
            the rest of an aborted transaction               | 1 1 1 a1       | 1 | 0
            a commit after an abort of the same producer     | 1 a1 1 c1      | 0 | 98
            a commit inside an aborted transaction           | 1 2 1 c2 a1    | 0 | 99
            only an open transaction                         | p 1 1          | 1 | 0
            an abort behind an open transaction              | 1 2 a2         | 0 | 0
            a plain record behind an open transaction        | 1 p            | 0 | 99
            a commit behind an open transaction              | 1 2 2 c2       | 0 | 99
            a group that reads beyond the last stable offset | 1 p p          | 2 | 98
            a compacted gap                                  | p - - p        | 1 | 97
            a compacted gap at the end                       | p - -          | 1 | 0
            """)
    void lagIsTheAgeOfTheNextCommittedRecord(String name, String log, long groupOffset, long seconds) {
        partition.append(log);
        NextRecord next = new NextRecord(groupOffset);

        assertThat(search(next)).isEqualTo(seconds);
        assertThat(next.isAbsent()).isEqualTo(seconds == 0);
        assertThat(search(next)).as("the second search").isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"1 1, c1, 100", "1 1, a1, 0", "1 p, c1, 100", "1 p, a1, 99"})
    void anOpenTransactionIsConsideredOnceItCommits(String before, String marker, long seconds) {
        partition.append(before);
        NextRecord next = new NextRecord(0);
        search(next);

        partition.append(marker);

        assertThat(search(next)).isEqualTo(seconds);
    }

    @Test
    void deletedRecordsNoLongerAge() {
        partition.append("z p");
        NextRecord next = new NextRecord(0);
        assertThat(search(next)).isEqualTo(100);

        partition.start = 2;
        assertThat(search(next)).isEqualTo(98);

        partition.start = 4;
        assertThat(search(next)).isZero();
    }

    @Test
    void aLongAbortedRunIsUnknownUntilSearchesHaveCrossedIt() {
        partition.valueBytes = 20_000;
        partition.append("1 1 1 1 a1 p");
        NextRecord next = new NextRecord(0);

        List<@Nullable Long> ages = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            next.search(partition::log, partition.end, () -> false);
            ages.add(next.ageSeconds(NOW_MS));
        }

        assertThat(ages).containsExactly(null, null, null, null, null, 95L, 95L);
    }

    private @Nullable Long search(NextRecord next) {
        next.search(partition::log, partition.end, () -> true);
        return next.ageSeconds(NOW_MS);
    }

    /// Responds to fetches as a partition's leader does.
    private static final class Partition {
        private final TreeMap<Long, MemoryRecords> byLastOffset = new TreeMap<>();
        private final Map<Long, Long> openSince = new HashMap<>();
        private final TreeMap<Long, AbortedTransaction> abortedByMarker = new TreeMap<>();
        int valueBytes = 1;
        long start;
        long end;

        /// `p` is a plain record, `z` three compressed ones, `-` a compacted offset, `1` a transactional record of
        /// producer 1, `c1` and `a1` its commit and abort.
        void append(String batches) {
            for (String batch : batches.split(" ", -1)) {
                switch (batch.charAt(0)) {
                    case '-' -> end++;
                    case 'p' -> add(MemoryRecords.withRecords(end, Compression.NONE, record(0)));
                    case 'z' ->
                        add(MemoryRecords.withRecords(
                                end, Compression.gzip().build(), record(0), record(1), record(2)));
                    case 'c' -> mark(Long.parseLong(batch.substring(1)), ControlRecordType.COMMIT);
                    case 'a' -> mark(Long.parseLong(batch.substring(1)), ControlRecordType.ABORT);
                    default -> write(Long.parseLong(batch));
                }
            }
        }

        private SimpleRecord record(int index) {
            return new SimpleRecord(1_000 * (end + index), new byte[valueBytes]);
        }

        private void write(long producer) {
            openSince.putIfAbsent(producer, end);
            add(MemoryRecords.withTransactionalRecords(end, Compression.NONE, producer, (short) 0, 0, 0, record(0)));
        }

        private void mark(long producer, ControlRecordType type) {
            long first = openSince.getOrDefault(producer, end);
            openSince.remove(producer);
            if (type == ControlRecordType.ABORT)
                abortedByMarker.put(
                        end, new AbortedTransaction().setProducerId(producer).setFirstOffset(first));
            add(MemoryRecords.withEndTransactionMarker(
                    end, 0, 0, producer, (short) 0, new EndTransactionMarker(type, 0)));
        }

        private void add(MemoryRecords batch) {
            end = batch.batches().iterator().next().nextOffset();
            byLastOffset.put(end - 1, batch);
        }

        PartitionSource log(IsolationLevel isolation) {
            return new PartitionSource() {
                @Override
                public int partition() {
                    return 0;
                }

                @Override
                public Chunk read(long offset, int maxBytes) {
                    return fetch(Math.max(start, offset), maxBytes, isolation == IsolationLevel.READ_COMMITTED);
                }
            };
        }

        private PartitionSource.Chunk fetch(long offset, int maxBytes, boolean committed) {
            long limit = committed ? openSince.values().stream().reduce(end, Math::min) : end;
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (MemoryRecords batch :
                    byLastOffset.subMap(offset, Math.max(offset, limit)).values()) {
                if (bytes.size() > 0 && bytes.size() + batch.sizeInBytes() > maxBytes) break;
                bytes.writeBytes(Utils.toArray(batch.buffer()));
            }
            return new PartitionSource.Chunk(
                    MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray())),
                    committed ? List.copyOf(abortedByMarker.tailMap(offset).values()) : List.of(),
                    start);
        }
    }
}
