package io.chronik.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void retentionCannotBeEnabledForTheSchemaTopic() {
        InternalTopics.checkConfigs(InternalTopics.SCHEMAS, Map.of("cleanup.policy", "compact"));
        InternalTopics.checkConfigs("orders", Map.of());
        for (Map<String, String> configs :
                List.of(Map.<String, String>of(), Map.of("cleanup.policy", "compact,delete"))) {
            assertThatThrownBy(() -> InternalTopics.checkConfigs(InternalTopics.SCHEMAS, configs))
                    .hasMessageContaining("cleanup.policy=compact");
        }
    }
}
