package io.chronik.admin.scan;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/// Describes topics, and remembers the leaders of their partitions until a request fails. Thread-safe.
final class Leaders {
    /// Deleted topics leave only by eviction.
    private static final Cap MAX_PARTITIONS = Cap.of("scan.leaders", 200_000, 1);

    private static final int MIN_WEIGHT = 10;

    private final Connections connections;
    private final BoundedCache<Uuid, Map<Integer, Node>> byTopic = new BoundedCache<>(MAX_PARTITIONS);

    Leaders(Connections connections) {
        this.connections = connections;
    }

    static Failure forbidden(String topic) {
        return new Failure(
                "Not authorized to read the topic " + topic + ": that needs the permission READ on it.",
                new TopicAuthorizationException(Set.of(topic)));
    }

    Collection<Node> nodes() {
        return metadata(new MetadataRequestData()).brokers();
    }

    List<ScannedTopic> describeAll() {
        return metadata(new MetadataRequestData().setTopics(null)).data().topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                .map(Leaders::describe)
                .sorted(Comparator.comparing(ScannedTopic::name))
                .toList();
    }

    /// A topic that the principal may not describe is reported as not readable, whether it exists or not.
    Optional<ScannedTopic> describe(String name) {
        return describe(name, new HashMap<>());
    }

    /// Adds the leaders to `leaders`, since the cache may evict them at once.
    private Optional<ScannedTopic> describe(String name, Map<Integer, Node> leaders) {
        var request = new MetadataRequestData();
        request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name));
        MetadataResponse response = metadata(request);
        MetadataResponseTopic topic = response.data().topics().iterator().next();
        Errors error = Errors.forCode(topic.errorCode());
        if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) return Optional.empty();
        if (error == Errors.TOPIC_AUTHORIZATION_FAILED)
            return Optional.of(new ScannedTopic(name, Uuid.ZERO_UUID, 0, false, false));
        error.maybeThrow();
        for (var partition : topic.partitions()) {
            Node leader = response.brokersById().get(partition.leaderId());
            if (leader != null) leaders.put(partition.partitionIndex(), leader);
        }
        byTopic.put(topic.topicId(), leaders, Math.max(MIN_WEIGHT, leaders.size()));
        return Optional.of(describe(topic));
    }

    Node of(ScannedTopic topic, int partition) {
        Map<Integer, Node> leaders = byTopic.get(topic.id());
        if (leaders == null || leaders.isEmpty()) {
            leaders = new HashMap<>();
            Optional<ScannedTopic> current = describe(topic.name(), leaders);
            if (current.isPresent() && current.get().id().equals(Uuid.ZERO_UUID)) throw forbidden(topic.name());
            if (current.filter(found -> found.id().equals(topic.id())).isEmpty())
                throw new Failure("the topic has been deleted");
        }
        Node leader = leaders.get(partition);
        if (leader == null) throw Errors.LEADER_NOT_AVAILABLE.exception("partition " + partition + " has no leader");
        return leader;
    }

    /// Runs requests to the topic's leaders, and forgets those if one fails.
    <T> T using(ScannedTopic topic, Supplier<T> requests) {
        try {
            return requests.get();
        } catch (Failure | KafkaException e) {
            byTopic.remove(topic.id());
            throw e;
        }
    }

    private MetadataResponse metadata(MetadataRequestData request) {
        request.setAllowAutoTopicCreation(false).setIncludeTopicAuthorizedOperations(true);
        return (MetadataResponse) connections.sendToAny(new MetadataRequest.Builder(request));
    }

    private static ScannedTopic describe(MetadataResponseTopic topic) {
        boolean isReadable = (topic.topicAuthorizedOperations() & (1 << AclOperation.READ.code())) != 0;
        return new ScannedTopic(
                topic.name(), topic.topicId(), topic.partitions().size(), topic.isInternal(), isReadable);
    }
}
