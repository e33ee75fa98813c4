package io.chronik.links.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.links.progress.LinkFindings;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.links.progress.PartitionProgress.State;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test has its own link and topics. A topic has two partitions, one led by each node of the target.
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class MirrorFetchersTest {
    private static final int TIMEOUT_MS = 30_000;

    @TempDir
    static Path directory;

    private static LinkedNodes nodes;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start() throws Exception {
        nodes = new LinkedNodes(directory);
        admin = Admin.create(Map.of("bootstrap.servers", nodes.sourceAddress()));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.sourceAddress(), "enable.idempotence", "false"),
                new StringSerializer(),
                new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        nodes.close();
    }

    @Test
    void aBacklogOfManyFetchesAndThenNewRecordsArriveWithTheirOffsets() throws Exception {
        // Given
        createAtSource("backlog");
        produce("backlog", 600, 20_000);

        // When
        Uuid topicId = mirror(link("backlog", nodes.sourceAddress(), 0), "backlog");
        awaitCaughtUp(topicId, 300);
        produce("backlog", 10, 10);

        // Then
        awaitCaughtUp(topicId, 305);
        assertThat(read(nodes.targetAddress(), "backlog", 610)).isEqualTo(read(nodes.sourceAddress(), "backlog", 610));
        assertThat(metrics(2))
                .contains("chronik_link_copied_records_total{link=\"backlog\"} 305.0")
                .containsPattern("chronik_link_copied_bytes_total\\{link=\"backlog\"} 60\\d{5}\\.0")
                .contains("chronik_link_lag_records{link=\"backlog\",topic=\"backlog\"} 0.0");
    }

    @Test
    void aSourceWithoutTopicIdsIsFetchedByName() throws Exception {
        createAtSource("by-name");
        produce("by-name", 10, 10);

        Uuid topicId = mirror(link(FakeSourceFaults.OLD_LINK, nodes.sourceAddress(), 0), "by-name");

        awaitCaughtUp(topicId, 5);
        assertThat(nodes.faults.oldFetchVersions).containsExactly((short) 8);
    }

    @Test
    void aDeniedTopicDoesNotStallTheOthersAndContinuesWhenItIsAllowed() throws Exception {
        // Given
        createAtSource("denied", "allowed");
        produce("denied", 4, 10);
        produce("allowed", 4, 10);
        nodes.faults.deniedTopics.add("denied");
        String link = link("acls", nodes.sourceAddress(), 0);

        // When
        Uuid denied = mirror(link, "denied");
        Uuid allowed = mirror(link, "allowed");

        // Then
        awaitCaughtUp(allowed, 2);
        awaitAll(denied, row -> {
            assertThat(row.state()).isEqualTo(State.RETRYING);
            assertThat(row.error()).contains("allow the link's user to Read and Describe it");
        });
        nodes.faults.deniedTopics.remove("denied");
        awaitCaughtUp(denied, 2);
    }

    @Test
    void aPartitionThatCannotBeReadDoesNotStallAThrottledOneOfTheSameBroker() throws Exception {
        // Given
        createAtSource("unreadable", "slow");
        produce("unreadable", 4, 10);
        produce("slow", 4, 10);
        nodes.faults.unreadableTopics.add(
                nodes.sourceImage().topic("unreadable").orElseThrow().id());
        nodes.faults.throttledTopics.add(
                nodes.sourceImage().topic("slow").orElseThrow().id());
        String link = link("quota", nodes.sourceAddress(), 0);

        // When
        Uuid unreadable = mirror(link, "unreadable");
        Uuid slow = mirror(link, "slow");

        // Then
        awaitAll(unreadable, row -> assertThat(row.error()).contains("denies access to topic unreadable"));
        produce("slow", 4, 10);
        awaitCaughtUp(slow, 4);
        assertThat(progress(unreadable, true)).allMatch(row -> row.logEndOffset() == 0 && row.lagRecords() == 2);
        nodes.faults.unreadableTopics.clear();
        awaitCaughtUp(unreadable, 2);
    }

    @Test
    void anUnreachableSourceIsReportedUntilTheAddressIsCorrected() throws Exception {
        // Given
        createAtSource("moved");
        produce("moved", 4, 10);
        Uuid topicId = mirror(link("moved", nodes.sourceAddress(), 0), "moved");
        awaitCaughtUp(topicId, 2);

        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            // When
            link("moved", "127.0.0.1:" + notListening.getLocalPort(), 0);

            // Then
            awaitAll(topicId, row -> {
                assertThat(row.state()).isEqualTo(State.RETRYING);
                assertThat(row.error()).contains("is unreachable");
                assertThat(row.sourceEndOffset()).as("a probe that failed").isEqualTo(PartitionProgress.UNKNOWN);
                assertThat(row.lagMs()).isPositive();
            });
            assertThat(progress(topicId, false)).allMatch(row -> row.sourceEndOffset() == 2 && !row.isCaughtUp());
            link("moved", nodes.sourceAddress(), 0);
        }
        produce("moved", 4, 10);
        awaitCaughtUp(topicId, 4);
    }

    @Test
    void nothingIsCopiedFromAnotherClusterAtTheSourcesAddress() throws Exception {
        createAtSource("foreign");

        Uuid topicId = mirror(link("foreign", nodes.targetAddress(), 0), "foreign");

        awaitAll(topicId, row -> assertThat(row.error()).contains("belongs to another cluster"));
    }

    @Test
    void aPausedMirrorReportsItsLagAndFailsIfTheSourceDeletesWhatItLacks() throws Exception {
        // Given
        createAtSource("paused");
        produce("paused", 4, 10);
        Uuid topicId = mirror(link("paused", nodes.sourceAddress(), 0), "paused");
        awaitCaughtUp(topicId, 2);
        nodes.setState(topicId, new MirrorState.Paused());
        awaitAll(topicId, row -> assertThat(row.state()).isEqualTo(State.STOPPED));
        produce("paused", 10, 10);
        awaitAll(topicId, row -> assertThat(row.lagRecords()).isEqualTo(5));
        admin.deleteRecords(Map.of(new TopicPartition("paused", 1), RecordsToDelete.beforeOffset(6)))
                .all()
                .get();

        // When
        nodes.setState(topicId, new MirrorState.Mirroring());

        // Then
        assertThat(awaitFailure(topicId)).startsWith("Partition 1: ").contains("offsets 2 to 5");
        assertThat(metrics(1)).contains("chronik_link_partitions{link=\"paused\",state=\"failed\"} 1.0");
    }

    @Test
    void aTopicThatIsRecreatedAtTheSourceFails() throws Exception {
        createAtSource("recreated");
        produce("recreated", 4, 10);
        Uuid topicId = mirror(link("recreated", nodes.sourceAddress(), 0), "recreated");
        awaitCaughtUp(topicId, 2);

        admin.deleteTopics(List.of("recreated")).all().get();
        createAtSource("recreated");

        assertThat(awaitFailure(topicId)).contains("recreated");
    }

    @Test
    void aThrottleHoldsTheCopyBackUntilItIsLifted() throws Exception {
        // Given
        createAtSource("throttled");
        produce("throttled", 100, 20_000);

        // When one fetch uses up hours of the throttle
        Uuid topicId = mirror(link("throttled", nodes.sourceAddress(), 2), "throttled");

        // Then
        awaitAll(topicId, row -> assertThat(row.mirroredEndOffset()).isPositive());
        assertThat(progress(topicId, true)).allMatch(row -> row.mirroredEndOffset() == 1);
        assertThat(new LinkPeers(nodes.target(1).context().cluster().peers()).demand(2, "throttled"))
                .succeedsWithin(Deadline.get())
                .isEqualTo(LinkThrottle.UNBOUNDED);
        link("throttled", nodes.sourceAddress(), 0);
        awaitCaughtUp(topicId, 50);
    }

    @Test
    void aCompactedMirrorThatFallsBehindWarnsAboutTombstones() throws Exception {
        // Given
        createAtSource("compacted");
        produce("compacted", 2, 10);
        Uuid topicId = mirror(
                link("compacted", nodes.sourceAddress(), 0),
                "compacted",
                Map.of("cleanup.policy", "compact", "delete.retention.ms", "10"));
        awaitCaughtUp(topicId, 1);
        awaitAll(topicId, row -> assertThat(row.tombstoneRisk()).isFalse());
        nodes.setState(topicId, new MirrorState.Paused());
        awaitAll(topicId, row -> assertThat(row.state()).isEqualTo(State.STOPPED));

        // When
        produce("compacted", 2, 10);

        // Then
        awaitAll(topicId, row -> assertThat(row.tombstoneRisk()).isTrue());
        assertThat(LinkFindings.of(nodes.fetchers(1).reports()))
                .anyMatch(finding -> finding.startsWith("link compacted may miss tombstones of topic compacted"));
    }

    @Test
    void aRemovedLinkLeavesNoThread() {
        link("removed", nodes.sourceAddress(), 0);
        await().until(() -> hasThread("chronik-link-removed"));

        nodes.commit(_ -> List.of(new LinkCommand.RemoveLink("removed")));

        await().until(() -> !hasThread("chronik-link-removed"));
    }

    private static String metrics(int nodeId) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        nodes.target(nodeId).context().node().metrics().scrape().writeTo(text);
        return text.toString(UTF_8);
    }

    private static boolean hasThread(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals(name));
    }

    private static void createAtSource(String... topics) throws Exception {
        for (String topic : topics)
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
    }

    /// Half of the records go to each partition.
    private static void produce(String topic, int records, int sizeBytes) throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        for (int index = 0; index < records; index++) {
            String value = String.valueOf((char) ('a' + index % 26)).repeat(sizeBytes);
            sent.add(producer.send(new ProducerRecord<>(topic, index % 2, "key-" + index, value)));
        }
        for (Future<?> record : sent) record.get();
    }

    private static String link(String name, String address, long throttleBytesPerSecond) {
        LinkSource source = LinkSource.of(address, nodes.sourceClusterId(), Map.of());
        Link link = new Link(
                name, Uuid.ONE_UUID, source, List.of(), List.of(), throttleBytesPerSecond, Set.of(), Link.State.ACTIVE);
        nodes.commit(_ -> List.of(new LinkCommand.SetLink(link)));
        return name;
    }

    private static Uuid mirror(String link, String topic) {
        return mirror(link, topic, Map.of());
    }

    private static Uuid mirror(String link, String topic, Map<String, String> configs) {
        TopicImage original = nodes.sourceImage().topic(topic).orElseThrow();
        Uuid topicId = Uuid.randomUuid();
        List<PartitionImage> partitions = List.of(
                PartitionImage.fresh(List.of(1, 2), List.of(1, 2)), PartitionImage.fresh(List.of(2, 1), List.of(2, 1)));
        nodes.commit(image -> image.topic(topicId).isPresent()
                ? List.of()
                : List.of(
                        new LinkCommand.SetMirror(
                                new Mirror(topicId, topic, link, original.id(), new MirrorState.Mirroring())),
                        new Command.CreateTopic(topic, topicId, partitions, new TreeMap<>(configs))));
        return topicId;
    }

    private static List<PartitionProgress> progress(Uuid topicId, boolean probe) {
        return nodes.fetchers(1).progress(List.of(topicId), probe, TIMEOUT_MS).join();
    }

    private static void awaitCaughtUp(Uuid topicId, long endOffset) {
        awaitAll(topicId, row -> {
            assertThat(row.isCaughtUp()).as("%s", row).isTrue();
            assertThat(row.mirroredEndOffset()).isEqualTo(endOffset);
            assertThat(row.lagMs()).isZero();
        });
    }

    private static void awaitAll(Uuid topicId, Consumer<PartitionProgress> check) {
        await().untilAsserted(
                        () -> assertThat(progress(topicId, true)).hasSize(2).allSatisfy(check));
    }

    private static String awaitFailure(Uuid topicId) {
        MirrorState state = await().until(
                        () -> nodes.target(1)
                                .context()
                                .image()
                                .links()
                                .mirror(topicId)
                                .orElseThrow()
                                .state(),
                        MirrorState.Failed.class::isInstance);
        return ((MirrorState.Failed) state).cause();
    }

    private static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(20));
    }

    private static Map<String, String> read(String address, String topic, int records) {
        Map<String, String> byPosition = new TreeMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest", "fetch.max.wait.ms", "20"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)));
            while (byPosition.size() < records) {
                for (var record : consumer.poll(Duration.ofMillis(100)))
                    byPosition.put(
                            record.partition() + "@" + record.offset(),
                            record.timestamp() + " " + record.key() + " "
                                    + record.value().hashCode());
            }
        }
        return byPosition;
    }
}
