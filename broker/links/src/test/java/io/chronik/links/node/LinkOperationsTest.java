package io.chronik.links.node;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkPlan;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.SkippedTopic;
import io.chronik.admin.link.Synced;
import io.chronik.admin.link.verify.ClusterReader;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.replication.Partition;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Links between two single nodes. Each test has a link of its own, for the topics that start with the link's name.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class LinkOperationsTest {
    private LocalCluster source;
    private LocalCluster target;
    private Path directory;

    @BeforeAll
    void start(@TempDir Path directory) {
        this.directory = directory;
        source = new LocalCluster(
                directory.resolve("source"),
                1,
                "log.retention.ms=-1",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS");
        target = new LocalCluster(directory.resolve("target"), 1);
    }

    @AfterAll
    void stop() {
        target.close();
        source.close();
    }

    @Test
    void topicsPartitionsAndConfigsFollowTheSourceAndCannotBeChangedHere() {
        // Given
        source.createTopic("follow-a", 1, Map.of("cleanup.policy", "compact", "flush.ms", "5"));
        source.createTopic("follow-both", 1, Map.of());
        target.createTopic("follow-both", 1, Map.of());
        source.produce("follow-a", 3);
        LinkPlan dryRun = target.links.dryRun("follow", spec("follow"));
        assertThat(target.image().topic("follow-a")).isEmpty();

        // When
        LinkPlan plan = target.links.create("follow", spec("follow"));
        source.createTopic("follow-new", 2, Map.of());
        await(source.admin
                .createPartitions(Map.of("follow-a", NewPartitions.increaseTo(2)))
                .all());
        setConfig(source, "follow-a", "segment.ms", "60000");

        // Then
        assertThat(plan.topics()).isEqualTo(dryRun.topics()).containsExactly(new LinkPlan.Topic("follow-a", 1, 1));
        assertThat(plan.skippedTopics()).extracting(SkippedTopic::topic).containsExactly("follow-both");
        assertThat(plan.notes())
                .contains(new LinkPlan.Note(
                        "setting", "follow-a", "flush.ms=5 is not copied: it has no effect in Chronik"));
        eventually(() -> {
            assertThat(target.image().configOf(resource("follow-a")))
                    .isEqualTo(Map.of("cleanup.policy", "compact", "retention.ms", "-1", "segment.ms", "60000"));
            LinkStatus status = target.links.status("follow");
            assertThat(status.topics())
                    .extracting(topic -> topic.partitions().size())
                    .containsExactly(2, 2);
            assertThat(status.lagRecords()).contains(0L);
            assertThat(status.link().problems()).singleElement().asString().contains("follow-both", "exists");
            assertThat(target.endOffset("follow-a")).isEqualTo(3);
        });
        assertThatThrownBy(() -> setConfig(target, "follow-a", "retention.ms", "1"))
                .hasMessageContaining("mirror of the link follow");
        setConfig(target, "follow-a", "min.insync.replicas", "1");
        assertThatThrownBy(() -> await(target.admin
                        .createPartitions(Map.of("follow-a", NewPartitions.increaseTo(3)))
                        .all()))
                .hasMessageContaining("mirror of the link follow");
        assertThatThrownBy(() -> deleteTopic(target, "follow-a")).hasMessageContaining("chronik link pause follow");
        assertThatThrownBy(() -> target.links.delete("follow")).hasMessageContaining("follow-a, follow-new");
        assertThat(target.links.dryRun("second", spec("follow-a")).skippedTopics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.cause()).contains("The link follow mirrors"));
    }

    @Test
    void groupOffsetsFollowUntilTheGroupHasBeenActiveHere() {
        // Given
        source.createTopic("groups-t", 1, Map.of());
        source.produce("groups-t", 10);
        source.commit("moving", "groups-t", new OffsetAndMetadata(4, Optional.of(0), "note"));
        source.commit("staying", "groups-t", new OffsetAndMetadata(1_000));
        target.links.create("groups", spec("groups"));
        eventually(() -> {
            assertThat(target.committed("moving", "groups-t")).isEqualTo(new OffsetAndMetadata(4, "note"));
            assertThat(target.committed("staying", "groups-t")).isEqualTo(new OffsetAndMetadata(10));
        });

        // When
        Map<String, Object> properties = target.properties();
        properties.putAll(Map.of("group.id", "moving", "enable.auto.commit", false, "fetch.max.wait.ms", 10));
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("groups-t"));
            eventually(() -> assertThat(consumer.poll(Duration.ofMillis(20))).isNotEmpty());
        }
        source.commit("moving", "groups-t", new OffsetAndMetadata(9));
        source.commit("staying", "groups-t", new OffsetAndMetadata(2));

        // Then
        eventually(() -> assertThat(target.committed("staying", "groups-t")).isEqualTo(new OffsetAndMetadata(2)));
        eventually(() -> assertThat(target.links.status("groups").link().problems())
                .singleElement()
                .asString()
                .contains("Group moving", "has been used here"));
        assertThat(target.committed("moving", "groups-t")).isEqualTo(new OffsetAndMetadata(4, "note"));

        // When the mirror is copied anew, as in a fail-back, the group has no offset here that could be overwritten
        target.links.pause("groups", List.of());
        deleteTopic(target, "groups-t");
        target.links.resume("groups", List.of());

        // Then
        eventually(() -> assertThat(target.committed("moving", "groups-t")).isEqualTo(new OffsetAndMetadata(9)));
    }

    @Test
    void groupOffsetsPassAPausedMirrorUntilItsSourceHasTransactions() {
        // Given
        for (String topic : List.of("later-in", "later-out")) {
            source.createTopic(topic, 1, Map.of());
            source.produce(topic, 10);
        }
        target.links.create("later", spec("later"));
        eventually(() -> assertThat(target.endOffset("later-out")).isEqualTo(10));
        target.links.pause("later", List.of("later-out"));
        target.links.status("later");
        source.produce("later-out", 1);
        source.commit("later-job", "later-in", new OffsetAndMetadata(3));
        source.commit("later-witness", "later-in", new OffsetAndMetadata(3));
        eventually(
                () -> assertThat(target.committed("later-witness", "later-in")).isEqualTo(new OffsetAndMetadata(3)));

        // When
        try (var producer = source.producer(Map.of("transactional.id", "later"))) {
            producer.initTransactions();
            producer.beginTransaction();
            await(producer.send(new ProducerRecord<>("later-out", "result")));
            producer.commitTransaction();
        }
        source.commit("later-job", "later-in", new OffsetAndMetadata(8));
        // A move back does not wait, so it shows that the link has read both.
        source.commit("later-witness", "later-in", new OffsetAndMetadata(1));

        // Then
        eventually(
                () -> assertThat(target.committed("later-witness", "later-in")).isEqualTo(new OffsetAndMetadata(1)));
        source.commit("later-witness", "later-in", new OffsetAndMetadata(0));
        eventually(
                () -> assertThat(target.committed("later-witness", "later-in")).isEqualTo(new OffsetAndMetadata(0)));
        assertThat(target.committed("later-job", "later-in")).isEqualTo(new OffsetAndMetadata(3));
        target.links.resume("later", List.of());
        eventually(() -> assertThat(target.committed("later-job", "later-in")).isEqualTo(new OffsetAndMetadata(8)));
    }

    @Test
    void aclsAndQuotasAreAddedAndRemoved() {
        // Given
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.PREFIXED),
                new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
        ClientQuotaEntity ann = new ClientQuotaEntity(Map.of("user", "ann"));
        await(source.admin.createAcls(List.of(acl)).all());
        var quota = new ClientQuotaAlteration(ann, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 5e6)));
        await(source.admin.alterClientQuotas(List.of(quota)).all());

        // When
        target.links.create("security", spec("security").withSynced(Set.of(Synced.ACLS, Synced.QUOTAS)));

        // Then
        eventually(() -> assertThat(target.image().security().acls()).containsExactly(acl));
        eventually(() -> assertThat(target.image().security().quotasOf(ann)).containsEntry("producer_byte_rate", 5e6));
        await(source.admin.deleteAcls(List.of(acl.toFilter())).all());
        eventually(() -> assertThat(target.image().security().acls()).isEmpty());
    }

    @Test
    void promotionWaitsForOpenTransactionsCanBeRepeatedAndWarnsOfLaterRecords() {
        // Given
        source.createTopic("promote-t", 1, Map.of());
        target.links.create("promote", spec("promote"));
        try (var producer = source.producer(Map.of("transactional.id", "promote", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            await(producer.send(new ProducerRecord<>("promote-t", "value")));
            eventually(() -> assertThat(target.endOffset("promote-t")).isEqualTo(1));
            assertThat(target.links.promote("promote", List.of(), false).notPromoted())
                    .singleElement()
                    .satisfies(topic -> assertThat(topic.cause()).contains("partition 0 has 1 open transaction"));
            producer.commitTransaction();
        }
        eventually(() -> assertThat(target.endOffset("promote-t")).isEqualTo(2));

        // When
        Promotion promotion = target.links.promote("promote", List.of(), false);

        // Then
        assertThat(promotion.notPromoted()).isEmpty();
        assertThat(promotion.promoted().getFirst().partitions())
                .containsExactly(new Promotion.Partition(0, 2, Optional.of(2L), Optional.of(0L), Optional.of(0L), 0));
        assertThat(promotion.promoted().getFirst().identical()).contains(true);
        assertThat(target.produce("promote-t", 1)).isEqualTo(2);
        assertThat(target.links.promote("promote", List.of(), false).promoted()).isEqualTo(promotion.promoted());
        source.produce("promote-t", 1);
        eventually(() -> assertThat(target.links.status("promote").link().problems())
                .singleElement()
                .asString()
                .contains("has grown", "partition 0 from offset 2"));
        target.links.delete("promote");
        assertThat(target.endOffset("promote-t")).isEqualTo(3);
    }

    @Test
    void aMirrorThatLacksRecordsIsNotPromotedAlthoughItsEndIsEqual() {
        // Given a mirror with a gap where its source has records
        source.createTopic("hole-t", 1, Map.of());
        target.links.create("hole", spec("hole"));
        eventually(() -> assertThat(target.endOffset("hole-t")).isZero());
        target.links.pause("hole", List.of());
        target.links.status("hole");
        Partition mirror = target.nodes().getFirst().context().cluster().replicas().all().stream()
                .filter(each -> each.id().topic().equals("hole-t"))
                .findFirst()
                .orElseThrow();
        mirror.lane()
                .execute(() -> mirror.mirror()
                        .append(ByteBuffer.allocate(0), 3, mirror.view().leaderEpoch()));
        eventually(() -> assertThat(target.endOffset("hole-t")).isEqualTo(3));
        source.produce("hole-t", 3);
        source.produce("hole-t", 1);
        target.links.resume("hole", List.of());

        // When, then
        eventually(
                () -> assertThat(target.links.promote("hole", List.of(), false).notPromoted())
                        .singleElement()
                        .asString()
                        .contains("at offset 0: the source has a record that is missing here"));
    }

    @Test
    void aPromotionNamesTheGroupsThatDifferAndWhatItHasNotCompared() {
        // Given a group that was moved ahead here, and would skip records
        source.createTopic("differ-t", 1, Map.of());
        source.produce("differ-t", 9);
        source.commit("skipping", "differ-t", new OffsetAndMetadata(0));
        source.commit("equal", "differ-t", new OffsetAndMetadata(2));
        target.links.create("differ", spec("differ"));
        eventually(() -> assertThat(target.committed("skipping", "differ-t")).isNotNull());
        target.commit("skipping", "differ-t", new OffsetAndMetadata(7));

        // When
        Promotion promotion = Awaitility.await()
                .until(() -> target.links.promote("differ", List.of(), false, true), Promotion::isComplete);

        // Then
        assertThat(promotion.promoted().getFirst().identical()).contains(false);
        assertThat(promotion.promoted().getFirst().differences())
                .containsExactly(
                        "the records were not compared; run chronik link verify",
                        "groups whose offsets differ from the source's: skipping");
    }

    @Test
    void aForcedPromotionReportsWhatWasLost() {
        // Given
        source.createTopic("force-t", 1, Map.of());
        source.produce("force-t", 2);
        target.links.create("force", spec("force"));
        eventually(() -> assertThat(target.endOffset("force-t")).isEqualTo(2));
        target.links.pause("force", List.of("force-t"));
        target.links.status("force");
        source.produce("force-t", 5);

        // When
        Promotion promotion = target.links.promote("force", List.of("force-t"), true);

        // Then
        Promotion.Partition partition =
                promotion.promoted().getFirst().partitions().getFirst();
        assertThat(partition.lostRecords()).contains(7 - partition.endOffset());
        assertThat(target.produce("force-t", 1)).isEqualTo(partition.endOffset());
    }

    @Test
    void promotionRejectsAPausedTopicAndWarnsOfAGroupThatIsStillAtTheSource() {
        // Given
        source.createTopic("active-t", 1, Map.of());
        source.produce("active-t", 1);
        source.commit("stopped", "active-t", new OffsetAndMetadata(1));
        target.links.create("active", spec("active"));
        eventually(() -> assertThat(target.endOffset("active-t")).isEqualTo(1));
        Map<String, Object> properties = source.properties();
        properties.putAll(Map.of("group.id", "running", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10));
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("active-t"));
            eventually(() -> assertThat(consumer.poll(Duration.ofMillis(20))).isNotEmpty());
            consumer.commitSync();

            // When, then
            target.links.pause("active", List.of("active-t"));
            assertThat(target.links.promote("active", List.of(), false).notPromoted())
                    .singleElement()
                    .satisfies(topic -> assertThat(topic.cause()).contains("it is paused"));

            // When, then
            target.links.resume("active", List.of());
            Promotion promotion = Awaitility.await()
                    .until(() -> target.links.promote("active", List.of(), false), Promotion::isComplete);
            assertThat(promotion.warnings())
                    .anyMatch(text -> text.startsWith("Group running: There are still members"));
        }
    }

    /// A forced promotion does not wait for a slow source, so on a busy machine it can take several links.
    @Test
    void aForcedPromotionReportsPartitionsAndTopicsThatWereNeverMirrored() {
        Promotion promotion = IntStream.range(0, 10)
                .mapToObj(attempt -> forceAfterTheSourceHasGrown("grown" + attempt))
                .filter(LinkOperationsTest::hasReadTheSource)
                .findFirst()
                .orElseThrow(() -> new AssertionError("the source responded to none of the promotions in time"));

        assertThat(promotion.promoted().getFirst().partitions())
                .extracting(each -> each.lostRecords().orElseThrow())
                .containsExactly(0L, 1L);
        assertThat(promotion.warnings()).anyMatch(warning -> warning.startsWith("Topic " + promotion.link() + "-new"));
    }

    private Promotion forceAfterTheSourceHasGrown(String link) {
        String mirrored = link + "-t";
        source.createTopic(mirrored, 1, Map.of());
        target.links.create(link, spec(link));
        eventually(() -> assertThat(target.links.status(link).topics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.lagRecords()).contains(0L)));
        target.links.pause(link, List.of());
        source.createTopic(link + "-new", 1, Map.of());
        await(source.admin
                .createPartitions(Map.of(mirrored, NewPartitions.increaseTo(2)))
                .all());
        try (var producer = source.producer(Map.of())) {
            await(producer.send(new ProducerRecord<>(mirrored, 1, "key", "value")));
        }
        return target.links.promote(link, List.of(), true);
    }

    private static boolean hasReadTheSource(Promotion promotion) {
        return promotion
                        .promoted()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .sourceEndOffset()
                        .isPresent()
                && promotion.warnings().stream().noneMatch(warning -> warning.contains("did not respond"));
    }

    @Test
    void aLinkWithoutMirrorsIsNotPromotedWhileTheSourceHasTopicsForIt() {
        target.links.create("empty", spec("empty"));
        target.links.pause("empty", List.of());
        source.createTopic("empty-t", 1, Map.of());

        Promotion promotion = target.links.promote("empty", List.of(), false);

        assertThat(promotion.notPromoted()).extracting(SkippedTopic::topic).containsExactly("empty-t");
        assertThat(target.links.status("empty").link().state()).isEqualTo(LinkState.PAUSED);
    }

    @Test
    void verifyReadsASourceThatDeniesSomeGroupsAndConfigs(@TempDir Path directory) {
        try (LocalCluster strict = new LocalCluster(
                directory,
                1,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true")) {
            // Given
            strict.createTopic("strict-t", 1, Map.of());
            strict.commit("open", "strict-t", new OffsetAndMetadata(0));
            strict.commit("closed", "strict-t", new OffsetAndMetadata(0));
            await(strict.admin
                    .createAcls(List.of(
                            allowRead(ResourceType.GROUP, "closed", "User:ann"),
                            allowRead(ResourceType.TOPIC, "strict-t", "User:ANONYMOUS")))
                    .all());

            // When
            ClusterReader reader = new DirectReader(strict.admin, (_, _) -> fail("no records are read"));

            // Then
            assertThat(reader.groups(List.of("strict-t"))).containsOnlyKeys("open");
            assertThat(reader.topics(List.of("strict-t")))
                    .hasEntrySatisfying(
                            "strict-t", topic -> assertThat(topic.settings()).isEmpty());
        }
    }

    @Test
    void aDeletedSourceTopicFailsItsMirrorWhichKeepsItsRecords() {
        // Given
        source.createTopic("deleted-t", 1, Map.of());
        source.produce("deleted-t", 3);
        target.links.create("deleted", spec("deleted"));
        eventually(() -> assertThat(target.endOffset("deleted-t")).isEqualTo(3));

        // When
        deleteTopic(source, "deleted-t");

        // Then
        eventually(() -> assertThat(
                        target.links.status("deleted").topics().getFirst().state())
                .isEqualTo(LinkState.FAILED));
        assertThat(target.endOffset("deleted-t")).isEqualTo(3);
        assertThat(target.nodes().getFirst().context().node().health().findings())
                .anyMatch(finding -> finding.startsWith("link deleted has stopped mirroring deleted-t"));
        assertThat(target.links.promote("deleted", List.of(), false).notPromoted())
                .singleElement()
                .satisfies(topic -> assertThat(topic.cause()).contains("only --force"));
        source.createTopic("deleted-t", 1, Map.of());
        source.produce("deleted-t", 1);
        deleteTopic(target, "deleted-t");
        eventually(() -> assertThat(target.endOffset("deleted-t")).isEqualTo(1));
    }

    @Test
    void aBadRequestNamesItsCauseAndChangesNothing() {
        target.links.create("bad", spec("bad"));
        LinkAlteration elsewhere = new LinkAlteration(
                Optional.of(target.address()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThatThrownBy(() -> target.links.create("bad", spec("bad"))).hasMessageContaining("exists already");
        assertThatThrownBy(() -> target.links.create("bad name", spec("bad"))).hasMessageContaining("letters");
        assertThatThrownBy(() -> target.links.create("self", LinkSpec.of(target.address(), Map.of())))
                .hasMessageContaining("to itself");
        assertThatThrownBy(() -> target.links.alter("bad", elsewhere)).hasMessageContaining("not to the link's source");
        assertThatThrownBy(() -> target.links.pause("bad", List.of("typo"))).hasMessageContaining("matches 'typo'");
        assertThatThrownBy(() -> target.links.status("self")).hasMessageContaining("There is no link self");
        assertThat(target.links.status("bad").link().source()).isEqualTo(source.address());
    }

    @Test
    void onlyItsOwnerCanReadTheMetadataOfALink() {
        target.links.create("private", spec("private"));

        eventually(() -> assertThat(Files.getPosixFilePermissions(directory.resolve("target/node-1")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------")));
    }

    @Test
    void managingLinksNeedsAlterOnTheCluster() {
        try (LocalCluster secured = new LocalCluster(
                directory.resolve("secured"),
                1,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer")) {
            assertThatThrownBy(() -> secured.links.dryRun("denied", spec("denied")))
                    .hasMessageContaining("ALTER CLUSTER");
            assertThatThrownBy(secured.links::list).hasMessageContaining("DESCRIBE CLUSTER");
        }
    }

    private LinkSpec spec(String prefix) {
        return LinkSpec.of(source.address(), Map.of())
                .withTopics(List.of(prefix + "*"), List.of())
                .withSynced(Set.of(Synced.CONFIGS, Synced.GROUPS));
    }

    private static AclBinding allowRead(ResourceType type, String name, String principal) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private static void setConfig(LocalCluster cluster, String topic, String name, String value) {
        var set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        await(cluster.admin
                .incrementalAlterConfigs(Map.of(resource(topic), List.of(set)))
                .all());
    }

    private static void deleteTopic(LocalCluster cluster, String topic) {
        await(cluster.admin.deleteTopics(List.of(topic)).all());
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
