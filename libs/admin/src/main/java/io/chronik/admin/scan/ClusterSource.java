package io.chronik.admin.scan;

import static java.util.Objects.requireNonNull;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;

import io.chronik.admin.record.LeaderRequest;
import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.record.Retries;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.base.BoundedCache;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.Extension;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/// Reads a cluster as a Kafka client, from the leaders of the partitions. It connects on first use, and has one
/// connection to a node for each thread that reads from it at the same time.
public final class ClusterSource implements TopicSource {
    /// Covers a failover, and a download from the object store.
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final int FETCH_WAIT_MS = 200;
    private static final int TAIL_FETCH_BYTES = 1 << 20;
    private static final double FIRST_GUESS_BYTES = 64;
    private static final Comparator<PartitionRange> ORDER =
            Comparator.comparingInt(PartitionRange::partition).thenComparingLong(PartitionRange::start);

    private final Connections connections;
    private final Leaders leaders;
    private final Retries retries;
    private final AnyRegistry registryConnection;
    private final RegistryClient registry;
    private final SchemaCache schemas = new SchemaCache();
    private final BoundedCache<Uuid, Double> bytesPerOffset = new BoundedCache<>(20_000);

    /// The tails of the topics whose ends are fixed, by partition.
    private final Map<Uuid, Map<Integer, OpenTail>> tails = new ConcurrentHashMap<>();

    /// `properties` are admin client properties.
    public ClusterSource(Map<String, Object> properties) {
        this(properties, PATIENCE);
    }

    /// @param patience how long a request is retried
    public ClusterSource(Map<String, Object> properties, Duration patience) {
        connections = new Connections(properties);
        leaders = new Leaders(connections);
        retries = new Retries(patience, RetriableException.class);
        registryConnection = new AnyRegistry(properties, leaders::nodes);
        registry = new RegistryClient(registryConnection::send);
    }

    @Override
    public List<ScannedTopic> topics() {
        return retries.run("the list of topics", leaders::describeAll);
    }

    @Override
    public Optional<ScannedTopic> find(String name) {
        if (!Topic.isValid(name)) return Optional.empty();
        Optional<ScannedTopic> topic = retries.run("the topic " + name, () -> leaders.describe(name));
        if (topic.isPresent() && !topic.get().isReadable()) throw Leaders.forbidden(name);
        return topic;
    }

    @Override
    public List<PartitionRange> ranges(ScannedTopic topic, Collection<Integer> partitions) {
        Map<Integer, Long> ends = ends(topic, partitions);
        Map<Integer, Long> starts = offsets(topic, partitions, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        return ends.entrySet().stream()
                .map(end -> new PartitionRange(
                        end.getKey(),
                        Math.min(end.getValue(), requireNonNull(starts.get(end.getKey()))),
                        end.getValue()))
                .toList();
    }

    private Map<Integer, Long> ends(ScannedTopic topic, Collection<Integer> partitions) {
        long latest = ListOffsetsRequest.LATEST_TIMESTAMP;
        Map<Integer, OpenTail> fixed = tails.get(topic.id());
        if (fixed == null) return offsets(topic, partitions, latest, READ_COMMITTED);
        List<Integer> missing = partitions.stream()
                .filter(partition -> !fixed.containsKey(partition))
                .toList();
        if (!missing.isEmpty()) {
            // In this order, every transaction that is open at the high watermark began above the stable offset.
            Map<Integer, Long> stable = offsets(topic, missing, latest, READ_COMMITTED);
            offsets(topic, missing, latest, READ_UNCOMMITTED)
                    .forEach((partition, end) -> fixed.putIfAbsent(
                            partition,
                            new OpenTail(new PartitionRange(
                                    partition, Math.min(end, requireNonNull(stable.get(partition))), end))));
        }
        Map<Integer, Long> ends = new TreeMap<>();
        for (int partition : partitions)
            ends.put(partition, requireNonNull(fixed.get(partition)).range.end());
        return ends;
    }

    @Override
    public Cut cut(List<ScannedTopic> topics, boolean needsEnds) {
        Cut.Request wanted =
                new Cut.Request(topics.stream().map(ScannedTopic::name).toList(), needsEnds);
        Cut cut = ask(Cut.EXTENSION, wanted, "the end offsets").orElse(Cut.NONE);
        if (!needsEnds) return cut;
        topics.forEach(topic -> tails.put(topic.id(), new ConcurrentHashMap<>()));
        for (Cut.End end : cut.ends()) {
            Map<Integer, OpenTail> fixed = tails.get(end.topicId());
            if (fixed != null)
                fixed.put(
                        end.partition(),
                        new OpenTail(new PartitionRange(end.partition(), end.stableOffset(), end.highWatermark())));
        }
        return cut;
    }

    /// Sends a request that changes nothing to a bootstrap server. Empty if that does not know the extension.
    ///
    /// @param subject what is asked for, for error messages
    public <Q, R> Optional<R> ask(Extension<Q, R> extension, Q wanted, String subject) {
        return retries.run(subject, () -> {
            var request = new DescribeClusterRequest.Builder(extension.request(wanted));
            var response = ((DescribeClusterResponse) connections.sendToAny(request)).data();
            NodeClient.check(response.errorCode(), response.errorMessage(), subject);
            return extension.responseIn(response);
        });
    }

    @Override
    public long stableOffset(ScannedTopic topic, int partition) {
        OpenTail tail = tailOf(topic, partition);
        return tail == null ? Long.MAX_VALUE : tail.range.start();
    }

    private @Nullable OpenTail tailOf(ScannedTopic topic, int partition) {
        return tails.getOrDefault(topic.id(), Map.of()).get(partition);
    }

    @Override
    public OptionalLong firstAtOrAfter(ScannedTopic topic, int partition, long timestampMs) {
        long offset = requireNonNull(
                offsets(topic, List.of(partition), Math.max(0, timestampMs)).get(partition));
        return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    @Override
    public List<PartitionRange> between(ScannedTopic topic, List<PartitionRange> ranges, long firstMs, long lastMs) {
        if (firstMs > lastMs) return List.of();
        Stream<PartitionRange> narrowed = ranges.stream().filter(range -> !range.isEmpty());
        if (firstMs > 0) {
            var firsts = offsets(
                    topic, ranges.stream().map(PartitionRange::partition).toList(), firstMs);
            narrowed = narrowed.map(range -> {
                long first = requireNonNull(firsts.get(range.partition()));
                return range.from(first < 0 ? range.end() : first);
            });
        }
        List<PartitionRange> late = narrowed.filter(range -> !range.isEmpty()).toList();
        if (firstMs <= 0 && lastMs == Long.MAX_VALUE)
            return late.stream().sorted(ORDER).toList();
        return retries.run(
                "the topic " + topic.name(),
                () -> leaders.using(
                        topic,
                        () -> late.stream()
                                .collect(Collectors.groupingBy(range -> leaders.of(topic, range.partition())))
                                .entrySet()
                                .stream()
                                .flatMap(led -> narrow(
                                        led.getKey(),
                                        new TimeLimits(topic.name(), topic.id(), led.getValue(), firstMs, lastMs))
                                        .stream())
                                .sorted(ORDER)
                                .toList()));
    }

    private List<PartitionRange> narrow(Node leader, TimeLimits limits) {
        var request = new DescribeClusterRequest.Builder(TimeLimits.EXTENSION.request(limits));
        var response = ((DescribeClusterResponse) connections.send(leader, request)).data();
        // SQL has failed on the leader, which still serves the records.
        if (response.errorCode() == Errors.UNKNOWN_SERVER_ERROR.code()) return limits.ranges();
        NodeClient.check(response.errorCode(), response.errorMessage(), "the topic " + limits.topic());
        // A node of an older release does not know the request.
        return TimeLimits.EXTENSION
                .responseIn(response)
                .map(TimeLimits.Narrowed::ranges)
                .orElse(limits.ranges());
    }

    @Override
    public CommittedRecords read(ScannedTopic topic, PartitionRange range, int maxBytes) {
        // A fetch has no end offset, so its size has to keep it from reading far past a short range.
        double neededBytes = (range.end() - range.start())
                * Objects.requireNonNullElse(bytesPerOffset.get(topic.id()), FIRST_GUESS_BYTES);
        int fetchBytes = (int) Math.max(1, Math.min(maxBytes, neededBytes));
        OpenTail tail = tailOf(topic, range.partition());
        boolean isStable = tail == null || range.start() < tail.range.start();
        PartitionSource.Chunk chunk = fetch(topic, range, fetchBytes, isStable ? READ_COMMITTED : READ_UNCOMMITTED);
        learnSize(topic, chunk.batches());
        if (tail == null) return new CommittedRecords(topic.name(), range, chunk);
        // The response can go on with transactions that were committed after the cut.
        if (isStable) return new CommittedRecords(topic.name(), range.before(tail.range.start()), chunk);
        return new CommittedRecords(
                topic.name(),
                range,
                tail.committed(
                        chunk,
                        range.start(),
                        offset -> fetch(topic, tail.range.from(offset), TAIL_FETCH_BYTES, READ_UNCOMMITTED)
                                .batches()));
    }

    private PartitionSource.Chunk fetch(
            ScannedTopic topic, PartitionRange range, int maxBytes, IsolationLevel isolation) {
        return retries.run(
                topic.name() + "-" + range.partition(),
                () -> leaders.using(topic, () -> fetchOnce(topic, range, maxBytes, isolation)));
    }

    private void learnSize(ScannedTopic topic, MemoryRecords batches) {
        long sizeBytes = 0;
        long offsets = 0;
        for (RecordBatch batch : batches.batches()) {
            sizeBytes += batch.sizeInBytes();
            offsets += batch.nextOffset() - batch.baseOffset();
        }
        if (offsets > 0) bytesPerOffset.put(topic.id(), Math.max(1, (double) sizeBytes / offsets), 1);
    }

    @Override
    public RecordDecoder decoder() {
        return new RecordDecoder(registry, schemas, System::currentTimeMillis);
    }

    @Override
    public RegistryClient registry() {
        return registry;
    }

    @Override
    public void close() {
        connections.close();
        registryConnection.close();
    }

    private Map<Integer, Long> offsets(ScannedTopic topic, Collection<Integer> partitions, long timestamp) {
        return offsets(topic, partitions, timestamp, tails.containsKey(topic.id()) ? READ_UNCOMMITTED : READ_COMMITTED);
    }

    private Map<Integer, Long> offsets(
            ScannedTopic topic, Collection<Integer> partitions, long timestamp, IsolationLevel isolation) {
        Map<Integer, Long> offsets = new TreeMap<>();
        return retries.run(
                "the topic " + topic.name(),
                () -> leaders.using(topic, () -> {
                    partitions.stream()
                            .filter(partition -> !offsets.containsKey(partition))
                            .distinct()
                            .collect(Collectors.groupingBy(partition -> leaders.of(topic, partition)))
                            .forEach((leader, led) -> listOffsets(leader, topic, led, timestamp, isolation, offsets));
                    return offsets;
                }));
    }

    private void listOffsets(
            Node leader,
            ScannedTopic topic,
            List<Integer> partitions,
            long timestamp,
            IsolationLevel isolation,
            Map<Integer, Long> into) {
        List<TopicPartition> asked = partitions.stream()
                .map(partition -> new TopicPartition(topic.name(), partition))
                .toList();
        for (var found : LeaderRequest.offsets(asked, timestamp, isolation)
                .send(connections, leader)
                .values()) {
            NodeClient.check(found.errorCode(), null, "partition " + found.partitionIndex());
            into.put(found.partitionIndex(), found.offset());
        }
    }

    private PartitionSource.Chunk fetchOnce(
            ScannedTopic topic, PartitionRange range, int maxBytes, IsolationLevel isolation) {
        var partition = new TopicIdPartition(topic.id(), range.partition(), topic.name());
        try {
            PartitionSource.Chunk chunk = LeaderRequest.fetch(
                            partition, range.start(), maxBytes, isolation, FETCH_WAIT_MS)
                    .send(connections, leaders.of(topic, range.partition()))
                    .orElseThrow(() -> new OffsetOutOfRangeException("offset " + range.start()
                            + " is no longer in the log; retention or a deletion has removed it"))
                    .chunk();
            // Otherwise an empty response would pass for the end of the range.
            if (chunk.batches().sizeInBytes() == 0)
                throw Errors.OFFSET_NOT_AVAILABLE.exception("offset " + range.start() + " is not available");
            return chunk;
        } catch (CorruptRecordException lost) {
            // Kafka counts this as retriable, but retrying does not help.
            throw new Failure(String.valueOf(lost.getMessage()));
        }
    }
}
