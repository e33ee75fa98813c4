package io.chronik.cli.restore;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @Test
    void aCommandChangesNothingUntilItRunsWithoutTheFlag(@TempDir Path directory) {
        try (LocalNode node = new LocalNode(directory)) {
            node.createTopic("jobs", Map.of());
            await(node.producer(Map.of()).send(new ProducerRecord<>("jobs", "job")));
            eventually(() -> await(node.admin
                    .alterShareGroupOffsets("workers", Map.of(JOBS, 1L))
                    .all()));
            await(node.admin
                    .alterConsumerGroupOffsets("readers", Map.of(JOBS, new OffsetAndMetadata(1)))
                    .all());

            for (String command : List.of(
                    "topic create other",
                    "topic alter other --partitions 2",
                    "topic delete other",
                    "group reset workers --to start",
                    "group reset readers --to start",
                    "group delete readers")) {
                List<?> before = stateOf(node);
                node.output(command + " --dry-run");
                assertThat(stateOf(node)).as(command).isEqualTo(before);
                node.output(command);
                eventually(() -> assertThat(stateOf(node)).as(command).isNotEqualTo(before));
            }
        }
    }

    private static List<?> stateOf(LocalNode node) {
        var shares = node.admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()));
        return List.of(
                node.image().topic("other"),
                await(shares.partitionsToOffsetInfo("workers")).values().stream()
                        .map(info -> info.startOffset())
                        .toList(),
                await(node.admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata()));
    }
}
