package io.chronik.groups.streams;

import io.chronik.base.MemoryLimit;
import io.chronik.metadata.InternalTopics;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/// Finds the mistakes in a topology that Kafka's coordinator does not look for. It would store such a topology, and
/// then fail every heartbeat of the group.
final class TopologyChecks {
    private TopologyChecks() {}

    /// Every topic that the application reads, or that is created for it.
    static Set<String> topics(Topology topology) {
        Set<String> names = new LinkedHashSet<>();
        for (Subtopology part : topology.subtopologies()) {
            names.addAll(part.sourceTopics());
            names.addAll(part.repartitionSinkTopics());
            part.repartitionSourceTopics().forEach(topic -> names.add(topic.name()));
            part.stateChangelogTopics().forEach(topic -> names.add(topic.name()));
        }
        return names;
    }

    /// Why one of `topics` cannot be part of any topology.
    static Optional<String> nameProblem(Set<String> topics) {
        return topics.stream()
                .filter(InternalTopics::contains)
                .findFirst()
                .map(name -> "A topology must not use the internal topic " + name + ".")
                .or(() -> topics.stream()
                        .filter(name -> !Topic.isValid(name))
                        .findFirst()
                        .map(name -> "The topology uses " + MemoryLimit.quoted(name)
                                + ", which is not a valid topic name."));
    }

    static Optional<String> problem(Topology topology) {
        return nameProblem(topics(topology))
                .or(() -> repeated(topology.subtopologies(), Subtopology::subtopologyId)
                        .map(id -> "The topology has two subtopologies with the id " + id + "."))
                .or(() -> topology.subtopologies().stream()
                        .flatMap(part -> problem(part)
                                .map(why -> "Subtopology " + MemoryLimit.quoted(part.subtopologyId()) + " " + why + ".")
                                .stream())
                        .findFirst());
    }

    private static Optional<String> problem(Subtopology part) {
        if (!part.sourceTopicRegex().isEmpty()) return Optional.empty(); // The coordinator rejects it.
        if (part.sourceTopics().isEmpty() && part.repartitionSourceTopics().isEmpty())
            return Optional.of("reads no topic");
        for (CopartitionGroup group : part.copartitionGroups()) {
            if (!areIndexes(group.sourceTopics(), part.sourceTopics())
                    || !areIndexes(group.repartitionSourceTopics(), part.repartitionSourceTopics()))
                return Optional.of("has a copartition group with an index that is not one of its topics");
        }
        return problem(part.repartitionSourceTopics()).or(() -> problem(part.stateChangelogTopics()));
    }

    private static Optional<String> problem(List<TopicInfo> topics) {
        for (TopicInfo topic : topics) {
            if (topic.partitions() < 0)
                return Optional.of("gives topic " + topic.name() + " a negative partition count");
            Optional<String> config = repeated(topic.topicConfigs(), KeyValue::key);
            if (config.isPresent()) return Optional.of("sets " + config.get() + " twice for topic " + topic.name());
        }
        return repeated(topics, TopicInfo::name).map(name -> "lists the internal topic " + name + " twice");
    }

    private static boolean areIndexes(List<Short> indexes, List<?> topics) {
        return indexes.stream().allMatch(index -> index >= 0 && index < topics.size());
    }

    /// The first key that occurs twice, in quotes.
    static <T> Optional<String> repeated(List<T> items, Function<T, String> keyOf) {
        Set<String> seen = new HashSet<>();
        for (T item : items) {
            String key = keyOf.apply(item);
            if (!seen.add(key)) return Optional.of(MemoryLimit.quoted(key));
        }
        return Optional.empty();
    }
}
