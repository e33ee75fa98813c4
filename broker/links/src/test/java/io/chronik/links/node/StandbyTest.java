package io.chronik.links.node;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.Synced;
import io.chronik.metadata.ClusterImage;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a standby has, and what its promotion says, when its source changes or is lost at a bad time.
@Tag("slow")
class StandbyTest {
    @Test
    void aNewMirrorArrivesAfterTheAclsThatItsSourceHadBefore(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(
                        directory.resolve("source"),
                        1,
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:ANONYMOUS");
                LocalCluster target =
                        new LocalCluster(directory.resolve("target"), 1, "chronik.link.sync.interval.ms=600")) {
            // Given that the ACLs have just been copied
            AclBinding allow = readingPayroll("User:*", AclPermissionType.ALLOW);
            AclBinding deny = readingPayroll("User:eve", AclPermissionType.DENY);
            await(source.admin.createAcls(List.of(allow)).all());
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() -> assertThat(target.image().security().acls()).contains(allow));

            // When
            await(source.admin.createAcls(List.of(deny)).all());
            source.createTopic("payroll", 1, Map.of());

            // Then
            ClusterImage first = Awaitility.await()
                    .until(target::image, image -> image.topic("payroll").isPresent());
            assertThat(first.security().acls()).contains(deny);
        }
    }

    @Test
    void aPromotionNamesASettingThatTheSourceHasRemovedFromAnUnsyncedMirror(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            source.createTopic("ledger", 1, Map.of("cleanup.policy", "compact"));
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()).withSynced(Set.of(Synced.GROUPS)));
            eventually(() -> assertThat(target.endOffset("ledger")).isZero());

            // When
            var removal = new AlterConfigOp(new ConfigEntry("cleanup.policy", ""), AlterConfigOp.OpType.DELETE);
            await(source.admin
                    .incrementalAlterConfigs(Map.of(resource("ledger"), List.of(removal)))
                    .all());
            Promotion promotion =
                    Awaitility.await().until(() -> target.links.promote("dr", List.of(), false), Promotion::isComplete);

            // Then
            assertThat(promotion.state().orElseThrow())
                    .filteredOn(difference -> difference.level() == StateDifference.Level.MISSING)
                    .anyMatch(difference -> difference.describe().contains("cleanup.policy of ledger"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "link", "source"})
    void copiedOffsetsAreRenewedWhateverHasStopped(String stopped, @TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            mirrorWithGroup(source, target);
            switch (stopped) {
                case "topic" -> target.links.pause("dr", List.of("orders"));
                case "link" -> target.links.pause("dr", List.of());
                default -> source.stop(source.nodes().getFirst());
            }
            long before = commitCount(target);

            // When a renewal is due, as it is for a new controller
            target.restart();

            // Then
            eventually(() -> assertThat(commitCount(target)).isGreaterThan(before));
            assertThat(target.committed("billing", "orders")).isEqualTo(new OffsetAndMetadata(4));
        }
    }

    @Test
    void aNewControllerThatHasNotReachedACutNamesTheGroupsThatMayBeAhead(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            mirrorWithGroup(source, target);
            source.stop(source.nodes().getFirst());

            // When
            target.restart();

            // Then
            assertThat(target.links.promote("dr", List.of(), true).warnings())
                    .anyMatch(warning -> warning.contains("billing") && warning.contains("chronik group reset"));
        }
    }

    @Test
    void aForcedPromotionKeepsRetentionFromDeletingAllThatAMirrorHasKept(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given a mirror that has outlived its source and its retention, and one with recent records
            for (String topic : List.of("old", "recent"))
                source.createTopic(topic, 1, Map.of("retention.ms", "3600000"));
            try (var producer = source.producer(Map.of())) {
                await(producer.send(new ProducerRecord<>("old", 0, System.currentTimeMillis() - 7_200_000, "k", "v")));
            }
            source.produce("recent", 1);
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() ->
                    assertThat(List.of("old", "recent")).map(target::endOffset).containsOnly(1L));
            await(source.admin.deleteTopics(List.of("old", "recent")).all());
            eventually(() ->
                    assertThat(target.links.status("dr").topics()).allMatch(each -> each.state() == LinkState.FAILED));

            // When
            Promotion promotion = target.links.promote("dr", List.of(), true);

            // Then
            assertThat(target.image().configOf(resource("old")))
                    .hasEntrySatisfying(
                            "retention.ms", ms -> assertThat(Long.parseLong(ms)).isGreaterThanOrEqualTo(10_800_000));
            assertThat(target.image().configOf(resource("recent"))).containsEntry("retention.ms", "3600000");
            assertThat(promotion.promoted().getFirst().differences()).anyMatch(text -> text.contains("was raised"));
            assertThat(promotion.warnings()).anyMatch(text -> text.contains("recent") && text.contains("retention.ms"));
        }
    }

    @Test
    void aForcedPromotionMovesBackAGroupWhoseOwnOffsetIsBeyondTheMirrorsEnd(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given a group that has read records here which the mirror has lost since
            mirrorWithGroup(source, target);
            target.commit("moved", "orders", new OffsetAndMetadata(25));

            // When
            Promotion promotion = target.links.promote("dr", List.of(), true);

            // Then
            assertThat(target.committed("moved", "orders")).isEqualTo(new OffsetAndMetadata(10));
            assertThat(promotion.warnings()).anyMatch(warning -> warning.startsWith("Group moved: "));
        }
    }

    @Test
    void aForcedPromotionNamesAGroupWhoseCopiedOffsetIsGone(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given
            mirrorWithGroup(source, target);
            source.stop(source.nodes().getFirst());
            target.restart();
            await(target.admin.deleteConsumerGroups(List.of("billing")).all());

            // When
            Promotion promotion = target.links.promote("dr", List.of(), true);

            // Then
            assertThat(promotion.warnings()).anyMatch(warning -> warning.startsWith("Group billing: Copied offsets"));
        }
    }

    private static AclBinding readingPayroll(String principal, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, permission));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /// The group `billing` has read 4 of 10 orders.
    private static void mirrorWithGroup(LocalCluster source, LocalCluster target) {
        source.createTopic("orders", 1, Map.of());
        source.produce("orders", 10);
        source.commit("billing", "orders", new OffsetAndMetadata(4));
        target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
        eventually(() -> assertThat(target.committed("billing", "orders")).isEqualTo(new OffsetAndMetadata(4)));
    }

    private static long commitCount(LocalCluster cluster) {
        String topic = "__consumer_offsets";
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        int count = cluster.image().topic(topic).orElseThrow().partitions().size();
        for (int i = 0; i < count; i++) latest.put(new TopicPartition(topic, i), OffsetSpec.latest());
        return await(cluster.admin.listOffsets(latest).all()).values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }
}
