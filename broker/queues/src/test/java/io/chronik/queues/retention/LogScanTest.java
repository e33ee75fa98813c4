package io.chronik.queues.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LogScanTest {
    /// Scans share 512 KiB. The first batch is larger than that, and of the second only its record is.
    @ParameterizedTest
    @CsvSource({"none, 900000", "gzip, 2000000"})
    void aLargeRecordIsReadOnlyWhenThereIsMemory(String codec, int valueBytes, @TempDir Path directory)
            throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            // Given
            cluster.createTopic("jobs", 1, Map.of());
            try (var producer = cluster.producer(Map.of("compression.type", codec, "max.request.size", 4 << 20))) {
                producer.send(new ProducerRecord<>("jobs", "x".repeat(valueBytes)))
                        .get();
            }
            ReadOnlyReplica partition = cluster.context(1).cluster().replicas().allReadOnly().stream()
                    .filter(replica -> replica.id().topic().equals("jobs"))
                    .findFirst()
                    .orElseThrow();
            ReadMemory memory = new ReadMemory(4 << 20);
            ReadMemory.Share other = memory.open();
            other.resize(4 << 20);

            // When
            CompletableFuture<Thread> reader = new CompletableFuture<>();
            CompletableFuture<Long> reached = LogScan.run(
                    partition,
                    new LogScan.Range(0, 1, Long.MAX_VALUE, List.of()),
                    task -> reader.complete(Thread.ofPlatform().daemon().start(task)),
                    memory,
                    _ -> true);
            await().until(() -> reached.isDone() || reader.join().getState() == Thread.State.WAITING);

            // Then
            assertThat(reached).isNotDone();
            other.close();
            assertThat(reached.get()).isOne();
        }
    }
}
