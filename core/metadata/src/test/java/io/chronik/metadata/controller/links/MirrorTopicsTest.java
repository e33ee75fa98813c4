package io.chronik.metadata.controller.links;

import static io.chronik.metadata.controller.Images.CATALOG;
import static io.chronik.metadata.controller.links.LinkedCluster.NAME;
import static io.chronik.metadata.controller.links.LinkedCluster.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.configs.TieringCheck;
import io.chronik.metadata.controller.links.SourceTopic.Config;
import io.chronik.metadata.controller.links.SourceTopic.Origin;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorTopicsTest {
    private static final Config WEEK = new Config("retention.ms", "604800000", Origin.DEFAULT);

    private final LinkedCluster cluster = new LinkedCluster(3, Map.of("log.retention.ms", "1000"));

    @Test
    void noImageHasANewMirrorAsAWritableTopic() {
        for (Command command : cluster.decideFollowing(topic("orders", 2, WEEK)).commands()) {
            // When
            cluster.apply(List.of(command));

            // Then
            cluster.image
                    .topic("orders")
                    .ifPresent(topic ->
                            assertThat(cluster.image.links().linkOf(topic.id())).contains(NAME));
        }
        assertThat(cluster.image.topic("orders")).isPresent();
        assertThat(cluster.decideFollowing(topic("orders", 2, WEEK)).commands()).isEmpty();
    }

    @Test
    void aDefaultOfTheSourceIsSetWhereThisClustersDefaultDiffers() {
        cluster.follow(topic("orders", 1, WEEK, new Config("cleanup.policy", "delete", Origin.DEFAULT)));

        assertThat(cluster.configsOf("orders")).isEqualTo(Map.of("retention.ms", "604800000"));
    }

    @Test
    void theMirrorOfATieredTopicIsNotTieredAndSaysSo() {
        var tiered = topic(
                "orders",
                1,
                WEEK,
                new Config("remote.storage.enable", "true", Origin.TOPIC),
                new Config("local.retention.ms", "5", Origin.BROKER));

        assertThat(cluster.follow(tiered, tiered)).isEmpty();

        assertThat(cluster.configsOf("orders")).containsOnlyKeys("retention.ms");
        var configs = new MirrorConfigs(CATALOG, cluster.settings.effective(CATALOG, cluster.image));
        assertThat(configs.dropped(tiered).get("remote.storage.enable=true")).contains("after the promotion");
    }

    @Test
    void aMirrorCanBeTieredOnlyAfterItsPromotion() {
        LinkedCluster withStore = new LinkedCluster(1, Map.of("chronik.storage.url", "file:///store"));
        withStore.apply(List.of(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS)));
        withStore.follow(topic("orders", 1, WEEK));
        Uuid id = withStore.idOf("orders");
        Runnable tier = () -> new TieringCheck(withStore.image, withStore.settings, CATALOG)
                .checkTopic("orders", id, Map.of(), Map.of("remote.storage.enable", "true"));
        assertThatThrownBy(tier::run).hasMessageContaining("until it is promoted");

        withStore.apply(MirrorTransitions.beginPromotion(withStore.image, id, true, false));
        withStore.apply(MirrorTransitions.completePromotion(withStore.image, id, List.of(), List.of(), 0));

        assertThatCode(tier::run).doesNotThrowAnyException();
    }

    @Test
    void aMirrorKeepsEverythingIfTheSourcesRetentionIsUnknown() {
        cluster.follow(topic("denied", 1), topic("invalid", 1, new Config("retention.ms", "-2", Origin.TOPIC)));

        assertThat(cluster.configsOf("denied")).containsEntry("retention.ms", "-1");
        assertThat(cluster.configsOf("invalid")).containsEntry("retention.ms", "-1");
    }

    @Test
    void aConfigThatTheSourceRemovesIsRemovedButALocalOneStays() {
        // Given
        Config minIsr = new Config("min.insync.replicas", "2", Origin.TOPIC);
        cluster.follow(topic("orders", 1, WEEK, minIsr, new Config("segment.ms", "5", Origin.TOPIC)));

        // When
        cluster.follow(topic("orders", 1, WEEK));

        // Then
        assertThat(cluster.configsOf("orders")).containsOnlyKeys("retention.ms", "min.insync.replicas");
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 3, 2", "3, 3, 3, 3", "2, 2, 2, 1", "2, 3, 2, 2", "1, 2, 1, 1"})
    void aSmallerClusterGetsFewerReplicasAndStaysAsAvailable(
            int nodes, String sourceMinIsr, int replicas, String minIsr) {
        LinkedCluster sized = new LinkedCluster(nodes, Map.of());

        sized.follow(topic("orders", 1, new Config("min.insync.replicas", sourceMinIsr, Origin.BROKER)));

        assertThat(sized.image
                        .topic("orders")
                        .orElseThrow()
                        .partitions()
                        .getFirst()
                        .replicas())
                .hasSize(replicas);
        assertThat(sized.configsOf("orders")).containsEntry("min.insync.replicas", minIsr);
    }

    @Test
    void aRecreatedSourceTopicChangesNothing() {
        cluster.follow(topic("orders", 1, WEEK));
        Config hour = new Config("retention.ms", "3600000", Origin.TOPIC);

        var decision = cluster.decideFollowing(new SourceTopic("orders", new Uuid(9, 9), 5, 3, List.of(hour)));

        assertThat(decision.commands()).isEmpty();
    }

    @Test
    void aTopicThatCannotBeCreatedLeavesNoMarkAndStopsNoOther() {
        var problems = cluster.follow(topic("a.b", 1), topic("a_b", 1), topic("c", 1));

        assertThat(problems)
                .singleElement()
                .satisfies(problem -> assertThat(problem.describe()).contains("a_b", "collides"));
        assertThat(cluster.image.links().mirrors()).hasSize(2);
    }

    @Test
    void aDeletedMirrorComesBackUnlessItWasPromoted() {
        // Given
        cluster.follow(topic("paused", 1), topic("promoted", 1));
        Uuid promoted = cluster.idOf("promoted");
        cluster.apply(MirrorTransitions.beginPromotion(cluster.image, promoted, true, false));
        cluster.apply(MirrorTransitions.completePromotion(cluster.image, promoted, List.of(), List.of(), 0));
        cluster.apply(List.of(new Command.DeleteTopic(promoted), new Command.DeleteTopic(cluster.idOf("paused"))));

        // When
        cluster.follow(topic("paused", 1), topic("promoted", 1));

        // Then
        assertThat(cluster.image.topicsByName()).containsOnlyKeys("paused");
    }
}
