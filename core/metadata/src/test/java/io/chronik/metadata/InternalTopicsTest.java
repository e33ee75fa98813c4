package io.chronik.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InternalTopicsTest {
    @Test
    void theSchemaTopicIsInternalButAnExternalRegistrysIsNot() {
        assertThat(List.of("__consumer_offsets", "__chronik_schemas", "_schemas"))
                .filteredOn(InternalTopics::contains)
                .containsExactly("__consumer_offsets", "__chronik_schemas");
    }

    @Test
    void theSchemaTopicRejectsConfigsThatCouldLoseOrRejectSchemas() {
        Map<String, String> safe = Map.of(
                "cleanup.policy",
                "compact",
                "unclean.leader.election.enable",
                "false",
                "max.message.bytes",
                "16777216");
        InternalTopics.checkConfigs(InternalTopics.SCHEMAS, safe);
        InternalTopics.checkConfigs("orders", Map.of());
        Map.of(
                        "cleanup.policy",
                        "compact,delete",
                        "unclean.leader.election.enable",
                        "true",
                        "max.message.bytes",
                        "100",
                        "chronik.durability",
                        "page-cache")
                .forEach((name, value) -> {
                    Map<String, String> configs = new HashMap<>(safe);
                    configs.put(name, value);
                    assertThatThrownBy(() -> InternalTopics.checkConfigs(InternalTopics.SCHEMAS, configs))
                            .hasMessageContaining(name);
                });
    }

    @Test
    void aDefaultOfPageCacheDoesNotApplyToInternalTopics() {
        EffectiveConfig config = new EffectiveConfig(
                new KafkaConfigCatalog(), ClusterImage.EMPTY, 1, Map.of("chronik.durability", "page-cache"));

        assertThat(List.of(
                        "orders",
                        "__consumer_offsets",
                        "__transaction_state",
                        "__share_group_state",
                        InternalTopics.SCHEMAS,
                        InternalTopics.REDRIVE))
                .filteredOn(topic -> !config.topicValue(topic, "chronik.durability")
                        .orElseThrow()
                        .equals("fsync"))
                .containsExactly("orders");
    }
}
