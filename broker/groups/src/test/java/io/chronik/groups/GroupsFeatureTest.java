package io.chronik.groups;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupsFeatureTest {
    @Test
    void aSettingThatTheCoordinatorRejectsFailsWhenTheConfigurationIsLoaded() {
        NodeConfigLoader loader = new NodeConfigLoader(new KafkaConfigCatalog(), new GroupsFeature()::checkSettings);

        assertThatThrownBy(() -> loader.load(
                        null, Map.of(), List.of("group.consumer.assignors=com.example.Mine"), StartFlags.NONE))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining("the group coordinator rejects a setting")
                .hasMessageContaining("group.consumer.assignors");
    }
}
