package io.chronik.links.node;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.link.LinkSpec;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The source deletes records that the mirror, or a group after a failover, still needs.
@Tag("slow")
class DeletedAtTheSourceTest {
    @Test
    void aMirrorThatWasEmptyFailsRatherThanSkipRecords(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            source.createTopic("orders", 1, Map.of());
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() -> assertThat(target.image().links().mirrorsOf("dr"))
                    .flatExtracting(Mirror::emptyPartitions)
                    .containsExactly(0));
            target.links.pause("dr", List.of());
            target.restart();

            // When
            source.produce("orders", 10);
            deleteBefore(source, "orders", 5);
            target.links.resume("dr", List.of());

            // Then
            eventually(() -> assertThat(target.image().links().mirrorsOf("dr"))
                    .singleElement()
                    .extracting(Mirror::state)
                    .isInstanceOf(MirrorState.Failed.class));
            assertThat(target.endOffset("orders")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"job-repartition", "plain"})
    void aRepartitionTopicKeepsTheRecordsWhoseResultsAreNotCopiedYet(String readFirst, @TempDir Path directory) {
        String topic = "job-repartition";
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            source.createTopic("output", 1, Map.of());
            for (String each : List.of(topic, "plain")) {
                source.createTopic(each, 1, Map.of());
                source.produce(each, 10);
            }
            source.commit("job", readFirst, new OffsetAndMetadata(2));
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() -> assertThat(target.committed("job", readFirst)).isEqualTo(new OffsetAndMetadata(2)));

            // When
            try (var job = source.producer(Map.of("transactional.id", "job"))) {
                job.initTransactions();
                job.beginTransaction();
                await(job.send(new ProducerRecord<>("output", "result")));
                source.commit("job", topic, new OffsetAndMetadata(8));
                for (String each : List.of(topic, "plain")) deleteBefore(source, each, 8);

                // Then
                eventually(() -> assertThat(startOffset(target, "plain")).isEqualTo(8));
                assertThat(startOffset(target, topic)).isLessThanOrEqualTo(2);
                assertThat(target.committed("job", readFirst)).isEqualTo(new OffsetAndMetadata(2));
                job.commitTransaction();
            }
            eventually(() -> assertThat(startOffset(target, topic)).isEqualTo(8));
        }
    }

    @Test
    void aForcedPromotionAfterARestartNamesTheGroupsThatMayBeAheadOfAPausedMirror(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            for (String topic : List.of("orders", "invoices")) {
                source.createTopic(topic, 1, Map.of());
                source.produce(topic, 10);
            }
            source.commit("invoicing", "orders", new OffsetAndMetadata(2));
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() -> assertThat(target.committed("invoicing", "orders")).isEqualTo(new OffsetAndMetadata(2)));
            target.links.pause("dr", List.of("invoices"));

            // When
            target.restart();

            // Then
            assertThat(target.links.promote("dr", List.of(), true).warnings())
                    .anyMatch(warning -> warning.contains("invoices had stopped") && warning.contains("invoicing"));
        }
    }

    private static void deleteBefore(LocalCluster cluster, String topic, long offset) {
        await(cluster.admin
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    private static long startOffset(LocalCluster cluster, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return await(cluster.admin
                        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition))
                .offset();
    }
}
