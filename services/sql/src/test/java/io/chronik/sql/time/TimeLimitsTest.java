package io.chronik.sql.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.ClusterSource;
import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeLimitsTest {
    private static final int RECORDS = 40_000;
    private static final long START_MS = System.currentTimeMillis() - RECORDS;
    private static final long FIRST_MS = START_MS + RECORDS / 2;
    private static final long LAST_MS = FIRST_MS + RECORDS / 100 - 1;

    private record Scan(long wantedRecords, long bytes) {}

    @Test
    @Tag("slow")
    void onePercentOfTheTimeReadsAtMostTwoPercentOfTheBytesAlsoAfterARestart(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            // Given records that are up to 6 ms out of order
            cluster.createTopic("events", 2, Map.of("segment.bytes", "1048576"));
            try (var producer = cluster.producer(Map.of("batch.size", 4096, "linger.ms", 50))) {
                for (int i = 0; i < RECORDS; i++) {
                    var _ = producer.send(
                            new ProducerRecord<>("events", i % 2, START_MS + (i ^ 6), null, "x".repeat(150)));
                }
            }
            long allBytes = scan(cluster, Long.MIN_VALUE, Long.MAX_VALUE).bytes();

            Scan scan = scan(cluster, FIRST_MS, LAST_MS);
            assertThat(scan.wantedRecords()).isEqualTo(RECORDS / 100);
            assertThat(scan.bytes()).isLessThan(allBytes / 50);

            // When the node has forgotten the order, then it learns it again
            cluster.stop(1);
            cluster.start(1);
            assertThat(scan(cluster, FIRST_MS, LAST_MS).wantedRecords()).isEqualTo(RECORDS / 100);
            TestCluster.eventually(
                    () -> assertThat(scan(cluster, FIRST_MS, LAST_MS)).isEqualTo(scan));

            // When a very late record follows a newer one in the same batch, then it is found
            try (var producer = cluster.producer(Map.of("linger.ms", 5_000, "compression.type", "gzip"))) {
                for (long timeMs : new long[] {START_MS + RECORDS, LAST_MS, START_MS + RECORDS}) {
                    var _ = producer.send(new ProducerRecord<>("events", 0, timeMs, null, "late"));
                }
            }
            assertThat(scan(cluster, FIRST_MS, LAST_MS).wantedRecords()).isEqualTo(RECORDS / 100 + 1);
        }
    }

    private static Scan scan(TestCluster cluster, long firstMs, long lastMs) {
        try (TopicSource source = new ClusterSource(cluster.properties(1))) {
            ScannedTopic topic = source.find("events").orElseThrow();
            long wanted = 0;
            long bytes = 0;
            for (PartitionRange range :
                    source.between(topic, source.ranges(topic, topic.partitions()), firstMs, lastMs)) {
                for (PartitionRange rest = range; !rest.isEmpty(); ) {
                    CommittedRecords cursor = source.read(topic, rest, 1 << 20);
                    while (cursor.next()) {
                        if (cursor.timestampMs() >= firstMs && cursor.timestampMs() <= lastMs) wanted++;
                    }
                    bytes += cursor.sizeBytes();
                    rest = rest.from(cursor.nextOffset());
                }
            }
            return new Scan(wanted, bytes);
        }
    }
}
