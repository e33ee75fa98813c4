package io.chronik.tiers.backup.cut;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/// The order in which topics are marked. A record is committed after what it refers to, so marking the referring
/// topic first leaves no dangling reference.
enum MarkOrder {
    /// Group offsets refer to records, and to the share partitions that are initialized.
    GROUP_OFFSETS,
    REDRIVE_LEDGER,
    /// An archived record has its dead letter.
    SHARE_STATE,
    DEAD_LETTERS,
    RECORDS,
    SCHEMAS;

    static MarkOrder of(String topic, ClusterImage image) {
        return switch (topic) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> GROUP_OFFSETS;
            case InternalTopics.REDRIVE -> REDRIVE_LEDGER;
            case Topic.SHARE_GROUP_STATE_TOPIC_NAME -> SHARE_STATE;
            case InternalTopics.SCHEMAS -> SCHEMAS;
            default ->
                Boolean.parseBoolean(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic))
                                .getOrDefault("errors.deadletterqueue.group.enable", "")
                                .strip())
                        ? DEAD_LETTERS
                        : RECORDS;
        };
    }

    static Collection<List<Uuid>> stages(ClusterImage image) {
        Map<MarkOrder, List<Uuid>> stages = new EnumMap<>(MarkOrder.class);
        for (TopicImage topic : image.topicsById().values())
            stages.computeIfAbsent(of(topic.name(), image), _ -> new ArrayList<>())
                    .add(topic.id());
        return stages.values();
    }

    boolean refersToRecords() {
        return this != RECORDS && this != SCHEMAS;
    }
}
