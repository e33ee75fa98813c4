package io.chronik.cli.restore;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Command;
import io.chronik.metadata.share.AwaitedGroups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PromotedQueueTest {
    @Test
    void delayedJobsOutlastRetentionUntilTheirGroupHasMovedToo(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            // Given
            source.createTopic("jobs", Map.of());
            sendJob(source, "jobs", "chronik.due");
            target.output("group config workers -c chronik.share.delay.enable=true");
            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            // When
            target.output("link promote old --wait 60s");
            target.output("topic alter jobs -c retention.ms=1");

            // Then
            eventually(() -> assertThat(target.output("topic describe jobs"))
                    .containsPattern("delayed_jobs +workers +0 +[1-9]\\d* B +[1-9]"));
            assertThat(target.read("jobs")).containsExactly("0=remind");
        }
    }

    @Test
    void delayedJobsAreHeldWithoutTheLinkAndWithoutAGroup(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            // Given
            source.createTopic("jobs", Map.of());
            sendJob(source, "jobs", "chronik.due");
            createQueue(source, "mails", "send-at");
            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            // When
            target.output("link promote old --wait 60s");
            target.output("link delete old");

            // Then
            assertHeld(target, "jobs");
            assertHeld(target, "mails");
        }
    }

    @Test
    void aForcedPromotionKnowsTheDueHeadersOfASourceThatIsGone(@TempDir Path directory) {
        try (LocalNode target = new LocalNode(directory.resolve("target"), "chronik.link.sync.interval.ms=20")) {
            // Given
            try (LocalNode source = new LocalNode(directory.resolve("source"))) {
                createQueue(source, "mails", "send-at");
                target.output("link create old --source "
                        + source.properties(Map.of()).get("bootstrap.servers"));
                eventually(() -> assertThat(target.read("mails")).isNotEmpty());
                eventually(() -> assertThat(target.image().awaitedGroups()).isNotEmpty());
            }

            // When
            target.output("link promote old --force");

            // Then
            assertHeld(target, "mails");
        }
    }

    @Test
    void aQueueThatIsRestoredIntoAnotherClusterHoldsItsJobsAlsoUnderANewName(@TempDir Path directory) {
        String url = "file://" + directory.resolve("store");
        try (LocalNode source = new LocalNode(
                        directory.resolve("source"), "chronik.storage.url=" + url, "chronik.backup.enable=true");
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            // Given
            createQueue(source, "mails", "send-at");
            source.output("backup now");

            // When
            target.output("topic restore mails --from " + url);
            target.output("topic delete mails");
            target.output("topic restore mails --as letters");

            // Then
            assertHeld(target, "letters");
        }
    }

    @Test
    void dueHeadersThatAreTooLongForTheMetadataAreReported(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            createQueue(source, "mails", "x".repeat(1_001));

            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            eventually(
                    () -> assertThat(target.run("link", "status", "old").out()).contains("due headers exceed"));
            assertThat(target.image().awaitedGroups()).isEmpty();
        }
    }

    @Test
    void aShareGroupWhoseSettingsTheLinkMayNotReadIsReported(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(
                        directory.resolve("source"),
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found=true");
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            createQueue(source, "mails", "send-at");
            var describeOnly = new AclBinding(
                    new ResourcePattern(ResourceType.GROUP, "workers", PatternType.LITERAL),
                    new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
            await(source.admin.createAcls(List.of(describeOnly)).all());

            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            eventually(() -> assertThat(target.run("link", "status", "old").out())
                    .containsPattern("Group workers: .*DescribeConfigs"));
        }
    }

    @Test
    void theEndOfTheWaitForGroupsIsReportedIfItCostsAJob(@TempDir Path directory) {
        try (LocalNode node = new LocalNode(directory)) {
            node.createTopic("mails", Map.of());
            sendJob(node, "mails", "send-at");
            awaitGroups(node, "mails", "send-at", Duration.ofDays(8));

            node.output("topic alter mails -c retention.ms=1");

            eventually(() -> assertThat(node.read("mails")).isEmpty());
            assertThat(node.findings()).anyMatch(finding -> finding.matches(".*mails-0.*awaited groups.*yielded.*"));
        }
    }

    @Test
    void aGroupThatStartsAtTheEndReleasesOnlyTheJobsThatAreDue(@TempDir Path directory) {
        try (LocalNode node = new LocalNode(directory)) {
            // Given
            node.createTopic("jobs", Map.of("segment.ms", "1"));
            sendJob(node, "jobs", "chronik.due", 200);
            LocalNode.between();
            LocalNode.between();
            sendJob(node, "jobs", "chronik.due");
            awaitGroups(node, "jobs", "chronik.due", Duration.ZERO);

            // When
            node.output("group config workers -c chronik.share.delay.enable=true");
            reset(node, "jobs", 2);
            node.output("topic alter jobs -c retention.ms=1");

            // Then
            eventually(() -> assertThat(node.output("topic describe jobs"))
                    .containsPattern("delayed_jobs +awaited groups +1 +[1-9]\\d* B +[1-9]"));
            eventually(() -> assertThat(node.read("jobs")).containsExactly("1=remind"));
        }
    }

    @Test
    void deletingAJobThatAwaitsItsGroupIsReported(@TempDir Path directory) {
        try (LocalNode node = new LocalNode(directory)) {
            node.createTopic("mails", Map.of());
            sendJob(node, "mails", "send-at");
            awaitGroups(node, "mails", "send-at", Duration.ZERO);

            await(node.admin
                    .deleteRecords(Map.of(new TopicPartition("mails", 0), RecordsToDelete.beforeOffset(1)))
                    .all());

            eventually(() -> assertThat(node.findings()).anyMatch(finding -> finding.matches(".*mails-0.*")));
        }
    }

    private static void awaitGroups(LocalNode node, String topic, String dueHeader, Duration age) {
        var mark = new AwaitedGroups(System.currentTimeMillis() - age.toMillis(), List.of(dueHeader));
        node.commit(
                new Command.AwaitGroups(node.image().topic(topic).orElseThrow().id(), mark));
    }

    private static void createQueue(LocalNode node, String topic, String dueHeader) {
        node.createTopic(topic, Map.of());
        sendJob(node, topic, dueHeader);
        node.output(
                "group config workers -c chronik.share.delay.enable=true -c chronik.share.delay.header=" + dueHeader);
        reset(node, topic, 0);
    }

    private static void reset(LocalNode node, String topic, long offset) {
        eventually(() -> await(node.admin
                .alterShareGroupOffsets("workers", Map.of(new TopicPartition(topic, 0), offset))
                .all()));
    }

    private static void sendJob(LocalNode node, String topic, String dueHeader) {
        sendJob(node, topic, dueHeader, 3_600_000);
    }

    private static void sendJob(LocalNode node, String topic, String dueHeader, long delayMs) {
        long nowMs = System.currentTimeMillis();
        var job = new ProducerRecord<String, String>(topic, 0, nowMs, null, "remind");
        job.headers().add(dueHeader, Long.toString(nowMs + delayMs).getBytes(UTF_8));
        await(node.producer(Map.of()).send(job));
    }

    /// Lets the job expire, and waits until retention has had to leave it.
    private static void assertHeld(LocalNode node, String topic) {
        node.output("topic alter " + topic + " -c retention.ms=1");
        eventually(() -> assertThat(node.output("topic describe " + topic))
                .containsPattern("delayed_jobs .* 0 +[1-9]\\d* B +[1-9]"));
        assertThat(node.read(topic)).containsExactly("0=remind");
    }
}
