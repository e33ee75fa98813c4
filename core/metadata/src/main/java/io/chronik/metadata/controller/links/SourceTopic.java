package io.chronik.metadata.controller.links;

import java.util.List;
import org.apache.kafka.common.Uuid;

/// A topic as the source of a link describes it.
///
/// @param id `Uuid.ZERO_UUID` if the source has no topic ids
/// @param configs the effective ones; empty if they have not been read, or the link's user may not read them
public record SourceTopic(String name, Uuid id, int partitions, int replicationFactor, List<Config> configs) {
    public enum Origin {
        TOPIC,
        BROKER,
        DEFAULT
    }

    public record Config(String name, String value, Origin origin) {}

    public SourceTopic withConfigs(List<Config> read) {
        return new SourceTopic(name, id, partitions, replicationFactor, read);
    }

    /// False if the topic was created anew after it had `sourceTopicId`.
    public boolean hasId(Uuid sourceTopicId) {
        return id.equals(sourceTopicId) || id.equals(Uuid.ZERO_UUID) || sourceTopicId.equals(Uuid.ZERO_UUID);
    }
}
