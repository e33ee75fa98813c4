package io.chronik.cli.restore;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores one backup, of a node that had some of everything, in different ways.
@Tag("essential")
class RestoreTest {
    private static final long TIME_MS = System.currentTimeMillis() - 60_000;
    private static final String UNSECURED = "chronik.restore.allow.unsecured=true";
    private static final List<String> PROTOCOLS = List.of("classic", "consumer");
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final TopicPartition TABLE = new TopicPartition("table", 0);
    private static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "events", PatternType.LITERAL),
            new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path shared;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private static String url() {
        return "file://" + shared.resolve("store");
    }

    private static String key() {
        return "chronik.backup.key.file=" + shared.resolve("key");
    }

    @BeforeAll
    static void backUp() throws IOException {
        Files.writeString(shared.resolve("key"), "an-example-key-for-the-tests-0123456789");
        Files.writeString(shared.resolve("a.avsc"), "\"string\"");
        // Without a backup, whose next point could show that these records were written later than their timestamps
        // say.
        try (LocalNode source = new LocalNode(shared.resolve("data"), "chronik.storage.url=" + url())) {
            produce(source);
        }
        try (LocalNode source = new LocalNode(
                shared.resolve("data"),
                "chronik.storage.url=" + url(),
                "chronik.backup.enable=true",
                key(),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS")) {
            cutTransactions(source);
            joinGroups(source);
            await(source.admin.createAcls(List.of(ACL)).all());
            var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            await(source.admin
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("ann", credential, "secret")))
                    .all());
            assertThat(source.run(
                                    "schema",
                                    "register",
                                    "events-value",
                                    shared.resolve("a.avsc").toString())
                            .exitCode())
                    .isZero();
            source.awaitBackup(url());
        }
    }

    /// Each record's timestamp is a second after the one before.
    private static void produce(LocalNode source) {
        source.createTopic("events", Map.of());
        source.createTopic("table", Map.of("cleanup.policy", "compact,delete"));
        source.createTopic("tiered", Map.of("remote.storage.enable", "true"));
        var producer = source.producer(Map.of());
        for (String topic : List.of("events", "table", "tiered")) {
            for (int i = 0; i < 4; i++)
                await(producer.send(new ProducerRecord<>(topic, 0, TIME_MS + i * 1_000L, "key" + i, "v" + i)));
        }
        await(source.admin
                .deleteRecords(Map.of(TABLE, RecordsToDelete.beforeOffset(1)))
                .all());
    }

    /// The first transaction commits behind the start of a second, which stays open.
    private static void cutTransactions(LocalNode source) {
        source.createTopic("payments", Map.of());
        source.createTopic("balances", Map.of("cleanup.policy", "compact"));
        var first = source.producer(Map.of("transactional.id", "first"));
        var second = source.producer(Map.of("transactional.id", "second", "transaction.timeout.ms", 600_000));
        first.initTransactions();
        second.initTransactions();
        transact(first, "whole").commitTransaction();
        transact(first, "aborted").abortTransaction();
        transact(first, "late");
        transact(second, "open");
        first.commitTransaction();
    }

    private static KafkaProducer<String, String> transact(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        for (String topic : List.of("payments", "balances"))
            await(producer.send(new ProducerRecord<>(topic, value, value)));
        return producer;
    }

    private static void joinGroups(LocalNode source) {
        for (String protocol : PROTOCOLS) {
            var member = source.consumer(Map.of("group.id", protocol, "group.protocol", protocol));
            member.subscribe(List.of("table"));
            poll(member);
            member.commitSync(Map.of(TABLE, new OffsetAndMetadata(3, Optional.of(0), "")));
        }
        await(source.admin
                .alterConsumerGroupOffsets("ahead", Map.of(EVENTS, new OffsetAndMetadata(1_000)))
                .all());
        await(source.admin
                .alterShareGroupOffsets("workers", Map.of(EVENTS, 1_000L))
                .all());
    }

    /// The first value. The limit is well below the session timeout of 45 s.
    private static String poll(KafkaConsumer<String, String> consumer) {
        return consumer.poll(Duration.ofSeconds(30)).iterator().next().value();
    }

    @Test
    void aRestoredClusterHasEverythingAndCanBeRestoredAgain() {
        // Given
        String ownUrl = "file://" + directory.resolve("store");
        String[] settings = {
            "chronik.restore.url=" + url(),
            key(),
            UNSECURED,
            "chronik.storage.url=" + ownUrl,
            "chronik.backup.enable=true"
        };

        // When
        try (LocalNode node = new LocalNode(directory.resolve("first"), settings)) {
            // Then
            hasTheRecords(node);
            hasTheGroups(node);
            assertThat(node.image().security().acls()).containsExactly(ACL);
            assertThat(node.image().security().credentials()).containsOnlyKeys("ann");
            assertThat(node.findings()).anyMatch(finding -> finding.contains("lets every client read"));
            hasTheSchemasAndSkipsTheirIds(node);
            assertThat(node.run("backup", "report", "payments").out())
                    .containsPattern("payments +0 +0 +7 .* producer:\\d+@5");
            var producer = node.producer(Map.of("transactional.id", "first"));
            producer.initTransactions();
            transact(producer, "new").commitTransaction();
            eventually(() -> assertThat(node.read("balances")).containsExactly("0=whole", "4=late", "8=new"));
        }
        try (LocalNode restarted = new LocalNode(directory.resolve("first"), settings)) {
            assertThat(restarted.read("payments")).containsExactly("0=whole", "4=late", "8=new");
            await(restarted.producer(Map.of()).send(new ProducerRecord<>("events", "v4")));
            restarted.awaitBackup(ownUrl);
        }
        try (LocalNode second =
                new LocalNode(directory.resolve("second"), "chronik.restore.url=" + ownUrl, key(), UNSECURED)) {
            assertThat(second.findings()).anyMatch(finding -> finding.contains("has no backup of its own"));
            assertThat(second.read("events")).containsExactly("0=v0", "1=v1", "2=v2", "3=v3", "4=v4");
            assertThat(second.read("payments")).containsExactly("0=whole", "4=late", "8=new");
            assertThat(second.read("balances")).containsExactly("0=whole", "4=late", "8=new");
        }
    }

    private static void hasTheRecords(LocalNode node) {
        assertThat(node.read("events")).containsExactly("0=v0", "1=v1", "2=v2", "3=v3");
        assertThat(node.read("tiered")).containsExactly("0=v0", "1=v1", "2=v2", "3=v3");
        assertThat(node.read("table")).containsExactly("1=v1", "2=v2", "3=v3");
        assertThat(node.consumer(Map.of()).beginningOffsets(List.of(TABLE))).containsEntry(TABLE, 1L);
        assertThat(node.read("payments")).containsExactly("0=whole", "4=late");
        assertThat(node.read("balances")).containsExactly("0=whole", "4=late");
    }

    private static void hasTheGroups(LocalNode node) {
        for (String protocol : PROTOCOLS) {
            var group = node.admin
                    .describeConsumerGroups(List.of(protocol))
                    .describedGroups()
                    .get(protocol);
            assertThat(await(requireNonNull(group)).members()).isEmpty();
            var member = node.consumer(Map.of("group.id", protocol, "group.protocol", protocol));
            member.subscribe(List.of("table"));
            assertThat(poll(member)).as(protocol).isEqualTo("v3");
        }
        assertThat(await(node.admin.listConsumerGroupOffsets("ahead").partitionsToOffsetAndMetadata()))
                .containsEntry(EVENTS, new OffsetAndMetadata(4));
        var spec = new ListShareGroupOffsetsSpec().topicPartitions(List.of(EVENTS));
        eventually(() -> assertThat(await(node.admin
                        .listShareGroupOffsets(Map.of("workers", spec))
                        .partitionsToOffsetInfo("workers")))
                .hasEntrySatisfying(
                        EVENTS, state -> assertThat(state.startOffset()).isEqualTo(4)));
    }

    private void hasTheSchemasAndSkipsTheirIds(LocalNode node) {
        eventually(() ->
                assertThat(node.run("schema", "get", "events-value").out()).contains("string"));
        eventually(() -> {
            Path other = Files.writeString(directory.resolve("b.avsc"), "\"long\"");
            assertThat(node.run("schema", "register", "other-value", other.toString())
                            .out())
                    .containsPattern("\\b1\\d{6}\\b");
        });
    }

    @Test
    void aBackupThatCannotBeRestoredAsAskedIsRejectedBeforeAnythingIsWritten() throws IOException {
        // Given
        Path data = directory.resolve("data");
        String restore = "chronik.restore.url=" + url();
        Path wrongKey = Files.writeString(directory.resolve("key"), "another-key-for-the-tests-0123456789");

        // When, Then
        assertThatThrownBy(() -> new LocalNode(data, "chronik.restore.url=ftp://host"))
                .hasMessageContaining("--restore");
        assertThatThrownBy(() -> new LocalNode(data, "chronik.restore.url=file://" + directory))
                .hasMessageContaining("there is no backup in");
        assertThatThrownBy(() -> new LocalNode(data, restore, UNSECURED)).hasMessageContaining("written with a key");
        assertThatThrownBy(() -> new LocalNode(data, restore, UNSECURED, "chronik.backup.key.file=" + wrongKey))
                .hasMessageContaining("key");
        assertThatThrownBy(() -> new LocalNode(data, restore, key()))
                .hasMessageContaining("would let every client read");
        assertThatThrownBy(() -> new LocalNode(data, restore, "chronik.restore.time=2001-01-01T00:00:00Z"))
                .hasMessageContaining("the oldest is from");
        assertThat(data).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aRunningClusterTakesSingleTopicsButNoWholeBackup() {
        try (LocalNode node = new LocalNode(directory)) {
            // Given
            String time = Instant.ofEpochMilli(TIME_MS + 1_500).toString();
            assertThat(node.run("topic", "restore", "events", "--from", url(), "--dry-run")
                            .out())
                    .contains("Dry run");
            assertThat(node.image().topicsByName()).isEmpty();

            // When
            node.run("topic", "restore", "events", "--from", url());
            node.run("topic", "restore", "payments", "--from", url());
            LocalNode.Result cut =
                    node.run("topic", "restore", "tiered", "--from", url(), "--to-time", time, "--as", "early");

            // Then
            assertThat(node.read("events")).containsExactly("0=v0", "1=v1", "2=v2", "3=v3");
            assertThat(node.read("payments")).containsExactly("0=whole", "4=late");
            assertThat(node.read("early")).containsExactly("0=v0", "1=v1");
            assertThat(cut.out()).containsPattern("early +0 +0 +2 ").contains("no longer tiered");
            assertThat(await(node.producer(Map.of()).send(new ProducerRecord<>("early", "next")))
                            .offset())
                    .isEqualTo(2);
            assertThat(node.run("topic", "restore", "events", "--from", url()).err())
                    .contains("already exists");
            assertThat(node.run("topic", "restore", "none", "--from", url()).err())
                    .contains("has a topic none");
            assertThat(node.run("topic", "restore", "table", "--backup").err()).contains("no backup of its own");
        }
        assertThatThrownBy(() -> new LocalNode(directory, "chronik.restore.url=" + url(), key(), UNSECURED))
                .hasMessageContaining("already has other data");
    }

    @Test
    void aMissingSegmentKeepsItsPartitionOfflineAndIsReportedUntilItIsBack() throws IOException {
        // Given
        Path copy = directory.resolve("copy");
        copy(shared.resolve("store"), copy, file -> !file.toString().endsWith(".segment"));

        try (LocalNode node = new LocalNode(directory.resolve("data"))) {
            // When
            var preview = node.run("topic", "restore", "table", "--from", "file://" + copy, "--dry-run");
            var restore = node.run("topic", "restore", "table", "--from", "file://" + copy);

            // Then
            assertThat(List.of(preview.err(), restore.out()))
                    .allSatisfy(text -> assertThat(text).contains("cannot be read", "of partition 0"));

            eventually(() -> assertThat(node.findings())
                    .anyMatch(finding ->
                            finding.contains("cannot download 1 partitions") && finding.contains(".segment")));
            assertThat(node.run("backup", "report").out()).contains("downloading");
            copy(shared.resolve("store"), copy, file -> file.toString().endsWith(".segment"));
            assertThat(node.read("table")).containsExactly("1=v1", "2=v2", "3=v3");
        }
    }

    private static void copy(Path from, Path to, Predicate<Path> wanted) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).filter(wanted).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    @Test
    void theRestoredAclsAreEnforcedAndOnlyAdministratorsNameAStore() {
        // When
        try (LocalNode node = new LocalNode(
                directory,
                "chronik.restore.url=" + url(),
                key(),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer")) {
            // Then
            assertThat(node.read("events")).hasSize(4);
            assertThatThrownBy(() -> node.read("table")).isInstanceOf(TopicAuthorizationException.class);
            assertThat(node.run("topic", "restore", "table", "--from", url(), "--as", "events")
                            .err())
                    .contains("ALTER CLUSTER");
        }
    }
}
