package io.chronik.admin.link.verify;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.group.CommitPositions;
import io.chronik.admin.record.LeaderClient;
import io.chronik.admin.record.LeaderRequest.Fetched;
import io.chronik.admin.record.LeaderRequest.Transport;
import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.record.Retries;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.Offsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;

/// Reads any Kafka-compatible cluster with Kafka's protocol. Not thread-safe.
public final class DirectReader implements ClusterReader {
    private static final int FETCH_BYTES = 4 << 20;
    /// The wait for records that a broker must load first.
    private static final int LOAD_WAIT_MS = 2_000;
    /// Long enough for Kafka to replace a leader that was killed.
    private static final Retries RETRIES = new Retries(Duration.ofSeconds(15), RetriableException.class);
    /// The protocol types of groups that commit offsets. A group that never had members has none.
    private static final Set<String> CONSUMERS = Set.of("consumer", "streams", "");

    private final Admin admin;
    private final Transport transport;
    private final Map<TopicPartition, Node> leaders = new HashMap<>();

    /// `transport` carries the fetches, and the requests for leader epochs. Its `Failure`s with a retriable cause are
    /// retried.
    public DirectReader(Admin admin, Transport transport) {
        this.admin = admin;
        this.transport = transport;
    }

    /// Reads the mirror's side, including the partitions that it withholds from consumers until they are compared.
    public static DirectReader ofMirror(Admin admin, NodeClient nodes) {
        return new DirectReader(
                admin,
                (node, request) -> nodes.send(
                        node,
                        request.apiKey() == ApiKeys.FETCH ? asDebugging(request) : request,
                        AbstractResponse.class));
    }

    private static AbstractRequest.Builder<FetchRequest> asDebugging(AbstractRequest.Builder<?> fetch) {
        return new AbstractRequest.Builder<>(
                ApiKeys.FETCH, fetch.oldestAllowedVersion(), fetch.latestAllowedVersion()) {
            @Override
            public FetchRequest build(short version) {
                FetchRequest request = (FetchRequest) fetch.build(version);
                request.data().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID);
                return request;
            }
        };
    }

    @Override
    public Map<String, Topic> topics(Collection<String> names) {
        List<TopicDescription> found = Topics.existing(admin, names);
        List<TopicPartition> all =
                found.stream().flatMap(topic -> partitions(topic).stream()).toList();
        Map<TopicPartition, Long> starts = new Offsets(admin, READ_UNCOMMITTED).starts(all);
        Map<TopicPartition, Long> ends = new Offsets(admin, READ_UNCOMMITTED).ends(all);
        // After the end offsets, so that it reflects every marker below them.
        Map<TopicPartition, Long> stable = new Offsets(admin, READ_COMMITTED).ends(all);
        var configs = admin.describeConfigs(
                        found.stream().map(DirectReader::resource).toList())
                .values();
        Map<String, Topic> topics = new TreeMap<>();
        for (TopicDescription topic : found) {
            List<LogOffsets> offsets = partitions(topic).stream()
                    .map(id -> new LogOffsets(
                            AdminResults.resultFor(id, starts),
                            AdminResults.resultFor(id, stable),
                            AdminResults.resultFor(id, ends)))
                    .toList();
            Optional<Config> config = ifAllowed(AdminResults.resultFor(resource(topic), configs));
            topics.put(topic.name(), new Topic(config.map(DirectReader::values).orElse(Map.of()), offsets));
        }
        return topics;
    }

    private static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
    }

    private static ConfigResource resource(TopicDescription topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
    }

    private static Map<String, String> values(Config config) {
        Map<String, String> values = new TreeMap<>();
        config.entries().stream()
                .filter(entry -> entry.value() != null)
                .forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    @Override
    public Map<String, Group> groups(Collection<String> topics) {
        Set<String> wanted = Set.copyOf(topics);
        List<GroupListing> listed = AdminResults.await(admin.listGroups().all()).stream()
                .filter(group -> CONSUMERS.contains(group.protocol()))
                .toList();
        Map<String, Group> groups = new TreeMap<>();
        if (listed.isEmpty()) return groups;
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        listed.forEach(group -> request.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        var response = admin.listConsumerGroupOffsets(request);
        for (GroupListing group : listed) {
            List<Committed> offsets = new ArrayList<>();
            // With Describe on the cluster, the list also has groups that the user may not describe.
            var readable = ifAllowed(response.partitionsToOffsetAndMetadata(group.groupId()));
            if (readable.isEmpty()) continue;
            Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(readable.get());
            commits.entrySet()
                    .removeIf(commit -> commit.getValue() == null
                            || !wanted.contains(commit.getKey().topic()));
            var positions = CommitPositions.of(admin, transport, List.of(commits));
            commits.forEach((partition, commit) -> offsets.add(
                    new Committed(partition.topic(), partition.partition(), positions.of(partition, commit))));
            GroupState state = group.groupState().orElse(GroupState.EMPTY);
            groups.put(group.groupId(), new Group(state != GroupState.EMPTY && state != GroupState.DEAD, offsets));
        }
        return groups;
    }

    private static <T> Optional<T> ifAllowed(Future<T> result) {
        try {
            return Optional.of(AdminResults.await(result));
        } catch (Failure e) {
            if (e.getCause() instanceof AuthorizationException) return Optional.empty();
            throw e;
        }
    }

    @Override
    public Chunk read(TopicPartition partition, long from, long end) {
        return RETRIES.run(() -> {
            try {
                return readOnce(partition, from, end);
            } catch (Failure e) {
                leaders.clear();
                throw e;
            }
        });
    }

    /// Both isolation levels return the same batches. Only `read_committed` says which of them are aborted, and only
    /// `read_uncommitted` returns those above the last stable offset.
    private Chunk readOnce(TopicPartition partition, long from, long end) {
        Optional<Fetched> fetched = fetch(partition, from, READ_COMMITTED, 0);
        boolean isStable = fetched.isPresent() && from < fetched.get().lastStableOffset();
        if (!isStable || fetched.orElseThrow().chunk().batches().sizeInBytes() == 0)
            fetched = fetch(partition, from, isStable ? READ_COMMITTED : READ_UNCOMMITTED, LOAD_WAIT_MS);
        if (fetched.isEmpty()) {
            long start =
                    AdminResults.resultFor(partition, new Offsets(admin, READ_UNCOMMITTED).starts(List.of(partition)));
            return new Chunk(start, from < start ? Math.min(start, end) : end, List.of());
        }
        // A new leader's high watermark may be behind that of the previous one for a moment.
        if (from >= fetched.get().highWatermark())
            NodeClient.check(Errors.OFFSET_NOT_AVAILABLE.code(), null, partition);
        PartitionSource.Chunk batches = fetched.get().chunk();
        if (!batches.batches().batches().iterator().hasNext()) {
            String problem = partition + " returns no records from offset " + from + " on, although its log goes on";
            throw new Failure(problem, new OffsetNotAvailableException(problem));
        }
        return BatchDigester.digest(batches, isStable, from, end);
    }

    private Optional<Fetched> fetch(TopicPartition partition, long from, IsolationLevel isolation, int waitMs) {
        return new LeaderClient(transport, leader(partition), isolation).fetch(partition, from, FETCH_BYTES, waitMs);
    }

    private Node leader(TopicPartition partition) {
        if (!leaders.containsKey(partition))
            leaders.putAll(Topics.leaders(Topics.existing(admin, List.of(partition.topic()))));
        Node leader = leaders.get(partition);
        if (leader != null) return leader;
        throw new Failure(partition + " has no leader", new LeaderNotAvailableException(partition.toString()));
    }
}
