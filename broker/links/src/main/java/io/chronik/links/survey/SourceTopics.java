package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;

import io.chronik.base.Cap;
import io.chronik.links.survey.SourceProblem.Kind;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.controller.links.SourceTopic.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Reads the topics of a link's source. Each method blocks, and throws [SourceProblem].
public record SourceTopics(SourceConnection source) {
    /// Keeps each response small.
    private static final Cap TOPICS_PER_REQUEST = Cap.of("links.topics-per-request", 200, 1);

    /// Kafka's own topics that it does not flag as internal.
    private static final Set<String> UNFLAGGED_INTERNAL = Set.of("__remote_log_metadata", "__cluster_metadata");

    /// The topics that `selection` accepts, by name, without their configs. Internal topics are left out.
    public SortedMap<String, SourceTopic> read(Predicate<String> selection) {
        List<String> names = list().stream()
                .filter(topic -> !isInternal(topic))
                .map(TopicListing::name)
                .filter(selection)
                .toList();
        SortedMap<String, SourceTopic> topics = new TreeMap<>();
        for (List<String> batch : batches(names)) {
            var described = source.admin().describeTopics(batch, new DescribeTopicsOptions().timeoutMs(TIMEOUT_MS));
            described.topicNameValues().forEach((name, description) -> {
                try {
                    topics.put(name, topic(source.await(description)));
                } catch (SourceProblem problem) {
                    if (problem.kind() != Kind.ABSENT) throw problem;
                }
            });
        }
        return topics;
    }

    /// The names of all topics, including internal ones.
    public Set<String> names() {
        return list().stream().map(TopicListing::name).collect(Collectors.toSet());
    }

    /// A topic whose configs the link's user may not read has none. One that has been deleted is left out.
    public List<SourceTopic> withConfigs(List<SourceTopic> topics) {
        List<SourceTopic> read = new ArrayList<>();
        for (List<SourceTopic> batch : batches(topics)) {
            var configs = source.admin()
                    .describeConfigs(
                            batch.stream().map(SourceTopics::resource).toList(),
                            new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
                    .values();
            for (SourceTopic topic : batch) {
                try {
                    Config config = source.await(Objects.requireNonNull(configs.get(resource(topic))));
                    read.add(topic.withConfigs(configs(config)));
                } catch (SourceProblem problem) {
                    if (problem.kind() == Kind.DENIED) read.add(topic);
                    else if (problem.kind() != Kind.ABSENT) throw problem;
                }
            }
        }
        return read;
    }

    /// The high watermarks of all partitions of `topics`.
    public Map<TopicPartition, Long> endOffsets(Collection<SourceTopic> topics) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        for (SourceTopic topic : topics) {
            for (int i = 0; i < topic.partitions(); i++)
                latest.put(new TopicPartition(topic.name(), i), OffsetSpec.latest());
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (latest.isEmpty()) return ends;
        source.await(source.admin()
                        .listOffsets(latest, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS))
                        .all())
                .forEach((partition, result) -> ends.put(partition, result.offset()));
        return ends;
    }

    /// Whether each partition knows a transactional producer. One that the source does not describe is left out.
    public Map<TopicPartition, Boolean> haveTransactions(Set<TopicPartition> partitions) {
        Map<TopicPartition, Boolean> found = new HashMap<>();
        if (partitions.isEmpty()) return found;
        var described =
                source.admin().describeProducers(partitions, new DescribeProducersOptions().timeoutMs(TIMEOUT_MS));
        for (TopicPartition partition : partitions) {
            try {
                var producers =
                        source.await(described.partitionResult(partition)).activeProducers();
                found.put(partition, producers.stream().anyMatch(SourceTopics::isTransactional));
            } catch (SourceProblem problem) {
                if (problem.kind() != Kind.DENIED && problem.kind() != Kind.ABSENT) throw problem;
            }
        }
        return found;
    }

    private static boolean isTransactional(ProducerState producer) {
        return producer.coordinatorEpoch().isPresent()
                || producer.currentTransactionStartOffset().isPresent();
    }

    /// Splits `items` into lists that fit one request, or one decision of the controller.
    public static <T> List<List<T>> batches(List<T> items) {
        return TOPICS_PER_REQUEST.split(List.copyOf(items));
    }

    private Collection<TopicListing> list() {
        var options = new ListTopicsOptions().listInternal(true).timeoutMs(TIMEOUT_MS);
        return source.await(source.admin().listTopics(options).listings());
    }

    private static boolean isInternal(TopicListing topic) {
        return topic.isInternal() || InternalTopics.contains(topic.name()) || UNFLAGGED_INTERNAL.contains(topic.name());
    }

    /// A partition has extra replicas while it is being reassigned, so the fewest are the replication factor.
    private static SourceTopic topic(TopicDescription description) {
        int replicationFactor = description.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(1);
        return new SourceTopic(
                description.name(),
                Objects.requireNonNullElse(description.topicId(), Uuid.ZERO_UUID),
                description.partitions().size(),
                replicationFactor,
                List.of());
    }

    private static List<SourceTopic.Config> configs(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.value() != null && !entry.isSensitive())
                .map(entry -> new SourceTopic.Config(entry.name(), entry.value(), origin(entry)))
                .toList();
    }

    private static Origin origin(ConfigEntry entry) {
        if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) return Origin.TOPIC;
        return entry.isDefault() ? Origin.DEFAULT : Origin.BROKER;
    }

    private static ConfigResource resource(SourceTopic topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    }
}
