package io.chronik.admin.redrive;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.LeaderClient;
import io.chronik.admin.record.PartitionSource;
import io.chronik.base.Cap;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.Offsets;
import io.chronik.protocol.deadletter.DeadLetter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/// The [RedriveCluster] behind a user's clients. Not thread-safe.
public final class RedriveClients implements RedriveCluster {
    private static final Cap MAX_CACHED_SOURCES = Cap.of("redrive.sources", 10_000, 1);

    private final Admin admin;
    private final NodeClient nodes;
    private final Function<RedriveRequest, RedriveResponse> transport;
    private final String topic;
    private final Map<TopicPartition, OptionalLong> sourceStarts = new HashMap<>();
    private @Nullable TopicDescription described;

    public RedriveClients(
            Admin admin, NodeClient nodes, Function<RedriveRequest, RedriveResponse> transport, String topic) {
        this.admin = admin;
        this.nodes = nodes;
        this.transport = transport;
        this.topic = topic;
    }

    /// @throws Failure if the group has none
    public static String deadLetterTopicOf(Admin admin, String group) {
        String topic = setting(admin, group, DeadLetter.TOPIC_SETTING);
        if (topic.isEmpty()) {
            throw new Failure("the group " + group + " has no dead-letter topic: " + DeadLetter.TOPIC_SETTING
                    + " is not set. Check the group's name, or name the topic that holds its dead letters");
        }
        return topic;
    }

    private static String setting(Admin admin, String group, String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        ConfigEntry entry = AdminResults.await(AdminResults.resultFor(
                        resource, admin.describeConfigs(List.of(resource)).values()))
                .get(name);
        return entry == null || entry.value() == null ? "" : entry.value().strip();
    }

    @Override
    public boolean mayOrderKeys(String group) {
        try {
            return Boolean.parseBoolean(setting(admin, group, "chronik.share.key.order.enable"));
        } catch (Failure failure) {
            if (failure.getCause() instanceof AuthorizationException) return true;
            throw failure;
        }
    }

    /// Forgets leaders and source partitions, after a failure.
    public void refresh() {
        described = null;
        sourceStarts.clear();
    }

    private TopicDescription described() {
        if (described == null) described = AdminResults.resultFor(topic, Topics.named(admin, List.of(topic)));
        return described;
    }

    @Override
    public DeadLetterTopic deadLetterTopic() {
        return new DeadLetterTopic(
                topic, described().topicId(), described().partitions().size());
    }

    @Override
    public long endOffset(int partition) {
        TopicPartition id = new TopicPartition(topic, partition);
        return AdminResults.resultFor(id, offsets().ends(List.of(id)));
    }

    @Override
    public PartitionSource.Chunk read(int partition, long offset, int maxBytes) {
        TopicPartition id = new TopicPartition(topic, partition);
        Node leader = Topics.leaders(List.of(described())).get(id);
        if (leader == null) throw new Failure(id + " has no leader", new LeaderNotAvailableException(id.toString()));
        return new LeaderClient(nodes, leader, IsolationLevel.READ_UNCOMMITTED)
                .log(id)
                .read(offset, maxBytes);
    }

    @Override
    public OptionalLong startOffset(TopicPartition source) {
        if (MAX_CACHED_SOURCES.isReachedBy(sourceStarts.size())) sourceStarts.clear();
        return sourceStarts.computeIfAbsent(
                source,
                _ -> exists(source)
                        ? OptionalLong.of(
                                AdminResults.resultFor(source, offsets().starts(List.of(source))))
                        : OptionalLong.empty());
    }

    private boolean exists(TopicPartition source) {
        if (!Topic.isValid(source.topic())) return false;
        var descriptions = admin.describeTopics(List.of(source.topic())).topicNameValues();
        try {
            TopicDescription found = AdminResults.await(AdminResults.resultFor(source.topic(), descriptions));
            return source.partition() < found.partitions().size();
        } catch (Failure failure) {
            if (failure.getCause() instanceof UnknownTopicOrPartitionException) return false;
            throw new Failure("source topic " + source.topic() + ": " + failure.getMessage(), failure.getCause());
        }
    }

    private Offsets offsets() {
        return new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public RedriveResponse send(RedriveRequest request) {
        return transport.apply(request);
    }
}
