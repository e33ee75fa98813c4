package io.chronik.admin.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {
    private static final int MIB = 1 << 20;

    /// Readers share 16 MiB.
    private final ReadMemory memory = new ReadMemory(128 * MIB);

    @Test
    void oneReaderAtATimeGoesBeyondTheLimitAndHoldsUpNoneThatFits() {
        // Given
        ReadMemory.Share first = memory.open();
        first.resize(100 * MIB);

        // When
        CompletableFuture<?> large = Readers.untilWaiting(() -> memory.open().resize(17 * MIB));
        CompletableFuture<?> small = Readers.untilWaiting(() -> memory.open().resize(16 * MIB));

        // Then
        assertThat(small).isCompleted();
        assertThat(large).isNotDone();
        first.close();
        large.join();
    }

    @Test
    void aFetchWaitsForRoomAndKeepsOnlyWhatItGot() {
        // Given
        MemoryTopics topics = new MemoryTopics();
        ScannedTopic topic = topics.create("t", 1);
        topics.append("t", 0, Compression.gzip().build(), new SimpleRecord(new byte[20 * MIB]));
        Runnable fetch = () -> memory.open().read(topics, topic, new PartitionRange(0, 0, 1), 1);
        ReadMemory.Share beyond = memory.open();
        beyond.resize(100 * MIB);

        // When
        for (int i = 0; i < 10; i++) assertThat(Readers.untilWaiting(fetch)).isCompleted();
        ReadMemory.Share decoding = memory.open();
        CommittedRecords cursor = decoding.read(topics, topic, new PartitionRange(0, 0, 1), 1);
        CompletableFuture<?> decompressed = Readers.untilWaiting(cursor::next);
        memory.open().resize(10 * MIB);
        CompletableFuture<?> fetched = Readers.untilWaiting(() -> {
            try (ReadMemory.Share share = memory.open()) {
                share.read(topics, topic, new PartitionRange(0, 0, 1), 1);
            }
        });

        // Then
        assertThat(decompressed).isNotDone();
        assertThat(fetched).isNotDone();
        beyond.close();
        decompressed.join();
        assertThat(cursor.valueLength()).isEqualTo(20 * MIB);
        decoding.close();
        fetched.join();
    }
}
