package io.chronik.cli.copy;

import static io.chronik.server.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.SecuredNode;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Offsets;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A copy skips no record after its source has lost some.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class LostSourceTest {
    /// What happens, once, when a copy has read the record with this value.
    private static final Map<String, Runnable> EVENTS = new ConcurrentHashMap<>();

    private static final String WITH_EVENTS =
            " -X max.partition.fetch.bytes=1 -X interceptor.classes=" + Events.class.getName();

    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = TestCluster.unstarted(directory, 3, "auto.leader.rebalance.enable=false");
        cluster.start();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aResumedCopyNoticesAnUncleanElection() {
        // Given copies whose offsets end up before, at and beyond the end of their sources
        List<String> topics = List.of("longer", "equal", "shorter", "tail", "reset");
        topics.forEach(this::createWithOneSharedRecord);
        cluster.createTopic(onTwoNodes("empty"));
        cluster.createTopic("empty-to", 1, Map.of());
        cluster.stop(2);
        for (String topic : topics) produce(topic, "lost1", "lost2");
        for (String topic : List.of("longer", "equal", "shorter", "empty"))
            copy(topic, "").ok();
        copy("tail", " --from end").ok();
        run("group reset reset-to.copy-of.reset -t reset --to end").ok();

        // When
        electNode2(Stream.concat(topics.stream(), Stream.of("empty")).toList());
        for (String topic : List.of("longer", "tail")) produce(topic, "new1", "new2", "new3");
        produce("equal", "new1", "new2");
        produce("empty", "new1");

        // Then
        for (String topic : List.of("longer", "equal", "shorter"))
            assertThat(copy(topic, "").failed()).contains(topic + "-0 was truncated to offset 1", "--accept-loss");
        assertThat(copy("tail", " --from end").failed()).contains("tail-0 was truncated to offset 1");
        // It has copied no lost record, and its commit has no epoch, so the cluster moves it back.
        eventually(() -> assertThat(AdminResults.await(cluster.admin()
                                .listConsumerGroupOffsets("reset-to.copy-of.reset")
                                .partitionsToOffsetAndMetadata())
                        .values())
                .allMatch(commit -> commit.offset() == 1));
        produce("reset", "new1");
        copy("reset", "").ok();
        assertThat(values("reset-to")).containsExactly("new1");
        assertThat(copy("empty", "").ok()).contains("1 further record");

        for (String topic : List.of("longer", "shorter"))
            assertThat(copy(topic, " --accept-loss").err()).contains("truncated");
        produce("shorter", "new1");
        copy("shorter", "").ok();
        assertThat(values("longer-to")).containsExactly("shared", "lost1", "lost2", "new1", "new2", "new3");
        assertThat(values("shorter-to")).containsExactly("shared", "lost1", "lost2", "new1");
    }

    @Test
    void aRunningCopyNoticesAnUncleanElection() {
        createWithOneSharedRecord("running");
        cluster.stop(2);
        produce("running", "elect", "lost2", "lost3", "lost4", "lost5");
        EVENTS.put("elect", () -> {
            electNode2(List.of("running"));
            produce("running", "new1", "new2", "new3", "new4", "new5");
        });

        assertThat(copy("running", WITH_EVENTS).failed()).contains("running-0 was truncated to offset 1");
    }

    @Test
    void aRunningCopyNoticesThatItsSourceWasCreatedAgain() {
        createWithOneSharedRecord("replaced");
        produce("replaced", "replace", "old2", "old3", "old4", "old5");
        EVENTS.put("replace", () -> {
            createAgain("replaced");
            produce("replaced", "new0", "new1", "new2", "new3", "new4", "new5");
        });

        assertThat(copy("replaced", WITH_EVENTS).failed()).contains("replaced was deleted");
        assertThat(values("replaced-to")).doesNotContain("new5");
    }

    @Test
    void noOffsetOutlastsATopicThatWasCreatedAgain() {
        // Given an offset of the copy, and one of a reset
        cluster.createTopic("again", 2, Map.of());
        produce("again", "a", "b");
        copy("again", "").ok();
        run("group reset again-to.copy-of.again -t again:0 --to 1").ok();

        // When
        run("topic delete again-to --purge").ok();
        eventually(() -> copy("again", " -p 0").ok());
        assertThat(copy("again", " -p 0").ok()).contains("0 further records");

        // Then
        assertThat(values("again-to")).containsExactly("a", "b");
    }

    @Test
    void anOffsetWithoutAnEpochResumesAndDeletedRecordsAreReported() {
        createWithOneSharedRecord("plain");
        produce("plain", "b", "c", "d");
        run("group reset plain-to.copy-of.plain -t plain --to 1").ok();
        copy("plain", " --to 2").ok();
        run("topic trim plain --to 3 -y").ok();

        assertThat(copy("plain", "").failed()).contains("plain-0 no longer has the offsets 2 to 2");
        copy("plain", " --accept-loss").ok();
        assertThat(values("plain-to")).containsExactly("b", "d");
    }

    private static NewTopic onTwoNodes(String topic) {
        return new NewTopic(topic, Map.of(0, List.of(1, 2))).configs(Map.of("min.insync.replicas", "1"));
    }

    private void createWithOneSharedRecord(String topic) {
        cluster.createTopic(onTwoNodes(topic));
        produce(topic, "shared");
        // This creates the internal topics and the target while all nodes are up.
        cluster.createTopic(topic + "-to", 1, Map.of());
        run("topic copy " + topic + " " + topic + "-to --to 0 -g first-" + topic)
                .ok();
    }

    private void createAgain(String topic) {
        AdminResults.await(cluster.admin().deleteTopics(List.of(topic)).all());
        cluster.createTopic(onTwoNodes(topic));
    }

    private void electNode2(List<String> topics) {
        cluster.stop(1);
        cluster.start(2);
        for (String topic : topics)
            eventually(() -> {
                run("topic elect " + topic + " --unclean -y").ok();
                assertThat(run("topic describe " + topic + " -o json").ok()).contains("\"leader\":2");
            });
        cluster.start(1);
    }

    /// Each in a batch of its own.
    private void produce(String topic, String... values) {
        try (var producer = cluster.producer(Map.of())) {
            for (String value : values) AdminResults.await(producer.send(new ProducerRecord<>(topic, 0, null, value)));
        }
    }

    private List<String> values(String topic) {
        Map<String, Object> properties = new HashMap<>(cluster.properties(3));
        properties.put("isolation.level", "read_committed");
        var partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            long end = AdminResults.resultFor(
                    partition, new Offsets(cluster.admin(), IsolationLevel.READ_UNCOMMITTED).ends(List.of(partition)));
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            eventually(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                assertThat(consumer.position(partition)).isGreaterThanOrEqualTo(end);
            });
        }
        return values;
    }

    private SecuredNode.Result copy(String topic, String options) {
        return run("topic copy " + topic + " " + topic + "-to" + options);
    }

    private SecuredNode.Result run(String words) {
        return SecuredNode.run(cluster.properties(3), words);
    }

    /// Runs the [#EVENTS]. The command gives its producer the same interceptor.
    public static final class Events
            implements ConsumerInterceptor<byte[], byte[]>, ProducerInterceptor<byte[], byte[]> {
        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            for (var record : records) {
                Runnable event = EVENTS.remove(new String(record.value(), UTF_8));
                if (event != null) event.run();
            }
            return records;
        }

        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            return record;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }
}
