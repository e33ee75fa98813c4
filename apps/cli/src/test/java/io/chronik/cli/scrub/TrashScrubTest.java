package io.chronik.cli.scrub;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.chronik.log.ClosedLogCheck;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import io.chronik.protocol.scrub.ScrubStatus.Damage;
import io.chronik.protocol.trash.TrashRequest;
import io.chronik.server.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("slow")
class TrashScrubTest {
    @TempDir
    Path directory;

    @Test
    void damageInTheTrashIsReportedAndRepairedAfterARestore() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3);
                var producer = cluster.producer(Map.of());
                ExtensionClient client = new ExtensionClient(cluster.properties())) {
            // Given a deleted topic, with a flipped bit on one node and a missing last batch on another
            cluster.createTopic(new NewTopic("orders", Map.of(0, List.of(1, 2, 3))));
            for (int i = 0; i < 3; i++)
                producer.send(new ProducerRecord<>("orders", "value")).get();
            eventually(() -> assertThat(cluster.context(2).cluster().replicas().all())
                    .allMatch(replica -> replica.view().highWatermark() == 3));
            Uuid id = cluster.context(1)
                    .cluster()
                    .metadata()
                    .image()
                    .topic("orders")
                    .orElseThrow()
                    .id();
            cluster.admin().deleteTopics(List.of("orders")).all().get();
            for (int node = 1; node <= 3; node++) {
                var replicas = cluster.context(node).cluster().replicas();
                eventually(() -> assertThat(
                                replicas.all().isEmpty() && replicas.settled().isDone())
                        .isTrue());
            }
            byte[] intact = Files.readAllBytes(segment(3, id));
            byte[] flipped = intact.clone();
            flipped[intact.length / 2] ^= 1;
            Files.write(segment(1, id), flipped);
            Files.write(segment(2, id), Arrays.copyOf(intact, intact.length - 1));

            // When
            var _ = client.send(ScrubRequest.EXTENSION, new ScrubRequest.StartScrub());

            // Then
            eventually(() -> assertThat(status(client).nodes())
                    .allMatch(node -> node.completedMs().isPresent()));
            assertThat(status(client).damage())
                    .containsExactlyInAnyOrder(
                            new Damage(1, "orders", 0, 1, 1, Damage.TRASHED),
                            new Damage(2, "orders", 0, 2, 2, Damage.TRASHED));
            assertThat(segment(2, id)).hasSize(intact.length - 1);

            var restore =
                    new TrashRequest.RestoreFromTrash("orders", Optional.empty(), Optional.empty(), Map.of(), false);
            var _ = client.send(TrashRequest.extension(), restore);
            eventually(() -> {
                for (int node = 1; node <= 3; node++)
                    assertThat(segment(node, id)).exists().hasBinaryContent(intact);
                assertThat(status(client).damage()).isEmpty();
            });
        }
    }

    @Test
    void everyOneOfManyDamagedRangesIsReported() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1);
                var producer = cluster.producer(Map.of("linger.ms", "0"));
                ExtensionClient client = new ExtensionClient(cluster.properties())) {
            // Given a flipped bit in the middle one of every three batches
            cluster.createTopic(new NewTopic("orders", 1, (short) 1));
            for (int i = 0; i < 330; i++)
                producer.send(new ProducerRecord<>("orders", "value")).get();
            var node = cluster.context(1).cluster();
            Uuid id = node.metadata().image().topic("orders").orElseThrow().id();
            cluster.admin().deleteTopics(List.of("orders")).all().get();
            eventually(() -> assertThat(node.replicas().all().isEmpty()
                            && node.replicas().settled().isDone())
                    .isTrue());
            byte[] bytes = Files.readAllBytes(segment(1, id));
            int batchBytes = bytes.length / 330;
            for (int end = 2 * batchBytes; end < bytes.length; end += 3 * batchBytes) bytes[end - 2] ^= 1;
            Files.write(segment(1, id), bytes);

            // When
            var _ = client.send(ScrubRequest.EXTENSION, new ScrubRequest.StartScrub());

            // Then
            eventually(() -> assertThat(status(client).damage()).hasSize(110));
        }
    }

    @Test
    void aReplicaThatIsPurgedWhileItIsReadIsNotLoggedAsDamaged() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(DamagedRanges.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        try (TestCluster cluster = new TestCluster(directory, 1);
                var producer = cluster.producer(Map.of())) {
            cluster.createTopic(new NewTopic("drafts", 1, (short) 1));
            producer.send(new ProducerRecord<>("drafts", "value")).get();
            var node = cluster.context(1).cluster();
            Uuid id = node.metadata().image().topic("drafts").orElseThrow().id();
            cluster.admin().deleteTopics(List.of("drafts")).all().get();
            eventually(() -> assertThat(node.replicas().all().isEmpty()
                            && node.replicas().settled().isDone())
                    .isTrue());
            ClosedLogCheck check = node.replicas().closed().check(new TopicIdPartition(id, 0, "drafts"));
            logged.start();
            logger.addAppender(logged);

            Files.delete(segment(1, id));
            var _ = check.verify(0, 1 << 20);

            assertThat(check.damage()).isNotEmpty();
            assertThat(logged.list)
                    .noneMatch(event -> String.valueOf(event.getKeyValuePairs()).contains("drafts"));
        } finally {
            logger.detachAppender(logged);
        }
    }

    private static ScrubStatus status(ExtensionClient client) {
        return client.send(ScrubRequest.EXTENSION, new ScrubRequest.DescribeScrub());
    }

    private Path segment(int node, Uuid topicId) {
        Path files = directory.resolve("node-" + node + "/partitions").resolve(PartitionDirectory.name(topicId, 0));
        return PartitionDirectory.segment(files, 0, PartitionDirectory.LOG_SUFFIX);
    }
}
