package io.chronik.metadata.controller.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.SchemaBinding;
import io.chronik.base.SchemaBinding.Strategy;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.metadata.config.SchemaValidationConfig.Level;
import io.chronik.metadata.config.SchemaValidationConfig.Rule;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaValidationCheckTest {
    private static final String STRATEGIES = "io.confluent.kafka.serializers.subject.";
    private static final ClusterImage FINALIZED = at(MetadataVersions.SCHEMA_REGISTRY);

    private static ClusterImage at(short metadataVersion) {
        return ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, metadataVersion));
    }

    @Test
    void confluentsSettingsAreUnderstoodAndCanBeTightened() {
        Map<String, String> own = Map.of(
                "confluent.key.schema.validation", " TRUE",
                "confluent.key.subject.name.strategy", STRATEGIES + "TopicRecordNameStrategy",
                "confluent.value.schema.validation", "true",
                "confluent.value.subject.name.strategy", STRATEGIES + "RecordNameStrategy",
                "chronik.value.schema.validation", "payload",
                "chronik.schema.validation.context", "staging");

        SchemaValidationCheck.check(FINALIZED, Map.of(), own);

        assertThat(SchemaValidationConfig.of("t", own))
                .isEqualTo(new SchemaValidationConfig(
                        new Rule(Level.ID, new SchemaBinding(".staging", List.of("t"), "key", Strategy.TOPIC_RECORD)),
                        new Rule(Level.PAYLOAD, new SchemaBinding(".staging", List.of("t"), "value", Strategy.RECORD)),
                        true));
    }

    @ParameterizedTest
    @CsvSource({SchemaBinding.BASE_NAME + ",orders", SchemaBinding.RESTORED_CONTEXTS + ",.restored-x"})
    void aSettingOfTheBindingWaitsUntilNoNodeWouldIgnoreIt(String name, String value) {
        Map<String, String> based = Map.of(name, value);

        assertThatThrownBy(() -> SchemaValidationCheck.check(FINALIZED, Map.of(), based))
                .hasMessageContaining("chronik cluster upgrade finalize");
        assertThatCode(() -> SchemaValidationCheck.check(at(MetadataVersions.SUBJECT_BASES), Map.of(), based))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "value.schema.validation, off, true",
        "key.schema.validation, payload, false",
        "key.subject.name.strategy, record, " + STRATEGIES + "TopicRecordNameStrategy"
    })
    void contradictorySettingsAreRejected(String name, String ours, String confluents) {
        Map<String, String> own = Map.of("chronik." + name, ours, "confluent." + name, confluents);

        assertThatThrownBy(() -> SchemaValidationCheck.check(FINALIZED, Map.of(), own))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("chronik." + name + "=" + ours + " contradicts confluent." + name);
    }

    @Test
    void anUnfinalizedUpgradePreventsSwitchingValidationOnButNotOff() {
        ClusterImage image = at(MetadataVersions.SECURITY);
        Map<String, String> on = Map.of("chronik.value.schema.validation", "id");

        assertThatThrownBy(() -> SchemaValidationCheck.check(image, Map.of(), on))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("chronik cluster upgrade finalize");
        assertThatCode(() -> SchemaValidationCheck.check(image, on, Map.of("chronik.value.schema.validation", "off")))
                .doesNotThrowAnyException();
    }
}
