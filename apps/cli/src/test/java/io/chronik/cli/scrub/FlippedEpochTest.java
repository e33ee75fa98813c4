package io.chronik.cli.scrub;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.file.PartitionDirectory;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.TestCluster;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FlippedEpochTest {
    private static final int EPOCH_AT = 12;

    @Test
    void anEpochThatFitsBetweenItsNeighboursIsRepairedAfterACrashWithoutAScrub(@TempDir Path directory)
            throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3, "chronik.scrub.interval.ms=-1")) {
            // Given two batches in each of two leader epochs, on two and on three replicas
            for (List<Integer> replicas : List.of(List.of(1, 2), List.of(1, 2, 3)))
                cluster.createTopic(new NewTopic("on-" + replicas.size(), Map.of(0, replicas)));
            produceTwoBatches(cluster);
            cluster.stop(1);
            cluster.start(1);
            eventually(() -> assertThat(replicas(cluster, 1)).hasSize(2).allMatch(replica -> isInSync(replica.view())));
            produceTwoBatches(cluster);
            List<Partition> before = List.copyOf(replicas(cluster, 1));
            cluster.stop(1);

            // When the second batch gets the later epoch, above the recovery point
            Path node = directory.resolve("node-1");
            Files.delete(node.resolve("closed-logs"));
            for (Partition replica : before) {
                Path files = node.resolve("partitions")
                        .resolve(PartitionDirectory.name(replica.id().topicId(), 0));
                Path segment = PartitionDirectory.segment(files, 0, PartitionDirectory.LOG_SUFFIX);
                ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
                int batchBytes = bytes.limit() / 4;
                bytes.putInt(batchBytes + EPOCH_AT, bytes.getInt(2 * batchBytes + EPOCH_AT));
                Files.write(segment, bytes.array());
            }
            cluster.start(1);

            // Then
            eventually(() -> assertThat(replicas(cluster, 1))
                    .hasSize(2)
                    .noneMatch(replica -> replica.view().log().hasUnconfirmedEpochs()));
            for (int id = 1; id <= 3; id++) {
                for (Partition replica : replicas(cluster, id)) {
                    assertThat(replica.view().log().epochAt(1)).hasValue(0);
                    assertThat(replica.view().log().epochAt(2).orElseThrow()).isPositive();
                    assertThat(replica.view().log().damage()).isEmpty();
                }
            }
        }
    }

    private static boolean isInSync(PartitionView view) {
        return view.assignment().isr().contains(1);
    }

    private static void produceTwoBatches(TestCluster cluster) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            for (String topic : List.of("on-2", "on-2", "on-3", "on-3"))
                producer.send(new ProducerRecord<>(topic, "value")).get();
        }
    }

    private static Collection<Partition> replicas(TestCluster cluster, int node) {
        return cluster.context(node).cluster().replicas().all();
    }
}
