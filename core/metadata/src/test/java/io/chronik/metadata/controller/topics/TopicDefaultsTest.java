package io.chronik.metadata.controller.topics;

import static io.chronik.metadata.controller.Images.CATALOG;
import static io.chronik.metadata.controller.Images.SETTINGS;
import static io.chronik.metadata.controller.Images.nodes;
import static io.chronik.metadata.controller.Images.withTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.topics.TopicDefaults.WeakTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicDefaultsTest {
    @ParameterizedTest
    @CsvSource({
        // Nodes, default.replication.factor, the topic, its replicas, whether it is weak, what it would get
        "1, -1, orders,             1, false, 1",
        "2, -1, orders,             1, true,  2",
        "3, -1, orders,             2, true,  3",
        "5, -1, orders,             3, false, 3",
        "3,  2, orders,             2, false, 3",
        "3,  1, orders,             1, true,  3",
        "5,  5, orders,             3, true,  5",
        "5,  5, __consumer_offsets, 3, false, 5",
        "3, -1, __consumer_offsets, 2, true,  3",
    })
    void aTopicIsWeakWithFewerReplicasThanANewOneWouldGet(
            int nodes, int configured, String name, int replicas, boolean isWeak, int repaired) {
        TopicDefaults defaults = defaults(
                withTopic(nodes(nodes), name, 2, replicas), new ControllerSettings(1, configured, true, Map.of()));

        assertThat(defaults.weakTopics()).hasSize(isWeak ? 1 : 0);
        assertThat(defaults.repairedReplicas()).isEqualTo(repaired);
    }

    @Test
    void aTopicsOwnMinInSyncIsWeakOnlyBelowTheDefault() {
        ClusterImage image = withMinInSyncOfOne(withTopic(nodes(3), "orders", 1, 3));
        var lax = new ControllerSettings(1, 3, true, Map.of("min.insync.replicas", "1"));

        assertThat(defaults(image, SETTINGS).weakTopics())
                .containsExactly(new WeakTopic("orders", 3, false, Optional.of(1), true));
        assertThat(defaults(image, lax).weakTopics()).isEmpty();
        assertThat(defaults(image, lax).ofSettings()).containsEntry("transaction.state.log.min.isr", 1);
    }

    @Test
    void anIsrThatIsTooSmallForTheDefaultIsReported() {
        ClusterImage alone = nodes(3).apply(new Command.FenceNode(2, 2)).apply(new Command.FenceNode(3, 3));

        assertThat(defaults(withMinInSyncOfOne(withTopic(alone, "orders", 1, 3)), SETTINGS)
                        .weakTopics())
                .extracting(WeakTopic::isInSync)
                .containsExactly(false);
    }

    private static ClusterImage withMinInSyncOfOne(ClusterImage image) {
        return image.apply(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                new TreeMap<>(Map.of("min.insync.replicas", "1")),
                List.of()));
    }

    private static TopicDefaults defaults(ClusterImage image, ControllerSettings settings) {
        return new TopicDefaults(settings.members(image), settings, settings.effective(CATALOG, image));
    }
}
