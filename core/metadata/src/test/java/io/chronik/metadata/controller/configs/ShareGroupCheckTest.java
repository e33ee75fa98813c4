package io.chronik.metadata.controller.configs;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShareGroupCheckTest {
    private static ClusterImage at(short metadataVersion) {
        return ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, metadataVersion));
    }

    @Test
    void chroniksOwnSettingsWaitForTheUpgradeToBeFinalized() {
        assertThatThrownBy(
                        () -> ShareGroupCheck.check(at(MetadataVersions.OPERATIONS), "chronik.share.window", "offsets"))
                .hasMessageContaining("chronik cluster upgrade finalize");
        assertThatCode(() -> ShareGroupCheck.check(at(MetadataVersions.QUEUES), "chronik.share.window", "offsets"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", " __x", "dlq.a b", ".."})
    void aDeadLetterTopicHasTheNameOfAnOrdinaryTopic(String name) {
        assertThatThrownBy(() ->
                        ShareGroupCheck.check(at(MetadataVersions.QUEUES), ShareGroupCheck.DEAD_LETTER_TOPIC, name))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(ShareGroupCheck.DEAD_LETTER_TOPIC);
    }

    @ParameterizedTest
    @CsvSource({"cleanup.policy, compact", "retention.ms, 60000", "retention.bytes, 1000000"})
    void theStateTopicTakesNoSettingThatRemovesRecords(String name, String value) {
        Map<String, String> configs = new HashMap<>(InternalTopics.SHARE_STATE_CONFIGS);
        configs.put(name, value);

        assertThatThrownBy(() -> InternalTopics.checkConfigs(Topic.SHARE_GROUP_STATE_TOPIC_NAME, configs))
                .isInstanceOf(InvalidConfigurationException.class);
    }
}
