package io.chronik.metadata.controller.configs;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;

/// The checks of a share group's setting beyond the catalog's rules. They apply only to a value that is being set, so
/// one that an earlier release stored does not block other changes.
public final class ShareGroupCheck {
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    private ShareGroupCheck() {}

    static void check(ClusterImage image, String name, String value) {
        if (name.startsWith("chronik.share.") && MetadataVersions.finalized(image) < MetadataVersions.QUEUES) {
            throw new InvalidConfigurationException(
                    MetadataVersions.notFinalized(image, MetadataVersions.QUEUES, "The setting " + name));
        }
        if (name.equals(DEAD_LETTER_TOPIC) && !value.isBlank()) checkDeadLetterTopic(value.strip());
    }

    private static void checkDeadLetterTopic(String topic) {
        if (topic.startsWith("__")) {
            throw new InvalidConfigurationException(
                    DEAD_LETTER_TOPIC + " must not start with __, which is reserved for internal topics.");
        }
        Topic.validate(topic, DEAD_LETTER_TOPIC, problem -> {
            throw new InvalidConfigurationException(problem);
        });
    }
}
