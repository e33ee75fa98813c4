package io.chronik.cli.restore;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.read.LogView;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Loss;
import io.chronik.server.TestCluster;
import io.chronik.tiers.restore.plan.TopicPlanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores of a compacted topic whose backup has lost an object.
@Tag("slow")
class LostObjectsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void aLostObjectCostsItsOwnRecordsAndNeedsConsentWhereAKeyCouldReturn() throws IOException {
        // Given
        Map<String, String> compacted =
                Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000", "segment.ms", "1");
        try (LocalNode source = new LocalNode(directory.resolve("old"), backedUp())) {
            for (String topic : List.of("first", "middle", "torn")) source.createTopic(topic, compacted);
            var producer = source.producer(Map.of());
            var job = source.producer(Map.of("transactional.id", "job"));
            job.initTransactions();
            for (String value : List.of("one", "two", "three")) {
                LocalNode.between();
                LocalNode.between();
                for (String topic : List.of("first", "middle"))
                    await(producer.send(new ProducerRecord<>(topic, value, topic + "-" + value)));
                if (value.equals("two")) job.abortTransaction();
                if (value.equals("two")) await(producer.send(new ProducerRecord<>("torn", value, "torn-two")));
                else {
                    job.beginTransaction();
                    await(job.send(new ProducerRecord<>("torn", value, "torn-" + value)));
                }
                if (value.equals("three")) job.commitTransaction();
                source.awaitBackup(url());
            }
        }
        lose("first-one");
        lose("middle-two");
        loseBetween("torn-one", "torn-three");

        // When
        try (LocalNode node = new LocalNode(directory.resolve("new"), "chronik.restore.url=" + url())) {
            // Then
            eventually(() -> assertThat(node.output("cluster losses")).containsPattern("first +0"));
            assertThat(node.read("first")).containsExactly("1=first-two", "2=first-three");
            eventually(() -> assertThat(node.findings())
                    .anyMatch(text -> text.contains("cannot download 2 partitions")
                            && text.contains("a deleted key could return")));

            for (String topic : List.of("middle", "torn"))
                node.output("topic alter " + topic + " -c " + TopicPlanner.ALLOW_LOST_OBJECTS + "=true");
            assertThat(node.read("middle")).containsExactly("0=middle-one", "2=middle-three");
            assertThat(node.read("torn")).as("the aborted record stays hidden").containsExactly("3=torn-three");
            eventually(() -> assertThat(node.findings()).noneMatch(text -> text.contains("cannot download")));
        }
    }

    @Test
    void anotherReplicaFinishesALoadThatItsLeaderHasBegun() throws IOException {
        // Given
        try (TestCluster source = new TestCluster(directory.resolve("old"), 3, backedUp())) {
            source.createTopic(
                    "table",
                    1,
                    Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000", "segment.ms", "1"));
            try (var producer = source.producer(Map.of())) {
                for (String value : List.of("early-value", "late-value")) {
                    await(producer.send(new ProducerRecord<>("table", value, value)));
                    assertThat(LocalNode.runAlone("backup", "now", "-b", source.address(1))
                                    .exitCode())
                            .isZero();
                }
            }
        }
        List<Path> withheld = segmentsWith("late-value");
        for (Path file : withheld) Files.move(file, directory.resolve(file.getFileName()));

        try (TestCluster cluster = new TestCluster(directory.resolve("new"), 3, "chronik.restore.url=" + url())) {
            int loader = cluster.context(1)
                    .image()
                    .topic("table")
                    .orElseThrow()
                    .partitions()
                    .getFirst()
                    .leader();
            eventually(() -> assertThat(logOf(cluster, loader).endOffset()).isOne());

            // When
            cluster.stop(loader);
            for (Path file : withheld) Files.move(directory.resolve(file.getFileName()), file);

            // Then
            int other = loader % 3 + 1;
            eventually(() -> assertThat(logOf(cluster, other).endOffset()).isEqualTo(2));
            cluster.start(loader);
            eventually(() -> assertThat(cluster.context(other)
                            .image()
                            .topic("table")
                            .orElseThrow()
                            .partitions()
                            .getFirst()
                            .isr())
                    .hasSize(3));
            assertThat(logOf(cluster, loader).epochAt(0))
                    .isEqualTo(logOf(cluster, other).epochAt(0));
            assertThat(logOf(cluster, loader).endOffset()).isEqualTo(2);
            assertThat(LostHistory.all(cluster.context(other).image()))
                    .extracting(Loss::cause)
                    .containsExactly(Loss.Cause.RESTORE);
        }
    }

    private static LogView logOf(TestCluster cluster, int node) {
        var replicas = cluster.context(node).cluster().replicas().all();
        assertThat(replicas).hasSize(1);
        return replicas.iterator().next().view().log();
    }

    private String url() {
        return "file://" + directory.resolve("store");
    }

    private String[] backedUp() {
        return new String[] {"chronik.storage.url=" + url(), "chronik.backup.enable=true"};
    }

    private void lose(String value) throws IOException {
        for (Path file : segmentsWith(value)) Files.delete(file);
    }

    private void loseBetween(String before, String after) throws IOException {
        Path first = segmentsWith(before).getLast();
        Path last = segmentsWith(after).getFirst();
        for (Path file : segmentsWith(""))
            if (file.compareTo(first) > 0 && file.compareTo(last) < 0) Files.delete(file);
    }

    private List<Path> segmentsWith(String value) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
            for (Path file : files.filter(any -> any.toString().endsWith(".segment"))
                    .sorted()
                    .toList())
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(value)) found.add(file);
        }
        assertThat(found).isNotEmpty();
        return found;
    }
}
