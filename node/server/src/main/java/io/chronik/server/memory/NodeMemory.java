package io.chronik.server.memory;

import static java.util.Objects.requireNonNull;

import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.api.memory.ResidentMemory;
import io.chronik.api.memory.ServiceMemory;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataCosts;
import io.chronik.metadata.source.ImageListener;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The memory limits of this node, which follow the nodes' heaps and the settings in the metadata. It has the pools of
/// the state that is not metadata, and counts and logs the rejections of every kind. Thread-safe.
public final class NodeMemory implements ServiceMemory, ImageListener {
    /// The read-only setting in which a node lists the limits that are nearly reached, one per line.
    public static final String WARNINGS = "chronik.memory.warnings";

    private static final Logger LOG = LoggerFactory.getLogger(NodeMemory.class);
    private static final double NEARLY_FULL = 0.9;
    private static final List<String> BUDGET_SETTINGS = List.of(
            ProcessBudget.TOTAL, ProcessBudget.SQL_MEMORY, ProcessBudget.SQL_CONCURRENCY, ProcessBudget.SEARCH_HEAP);

    private final MemoryLimits limits;
    private final Lazy<ChildMemory> children;
    private final Map<MemoryKind, MemoryPool> pools = new EnumMap<>(MemoryKind.class);
    private final Map<MemoryKind, LongAdder> rejections = new EnumMap<>(MemoryKind.class);
    private final Map<MemoryKind, RateLimitedLogger> logs = new EnumMap<>(MemoryKind.class);
    private volatile ClusterImage image = ClusterImage.EMPTY;
    /// What the kinds of metadata take in `image`; computed when first asked for.
    private volatile Map<MemoryKind, Long> metadataBytes = new ConcurrentHashMap<>();

    /// `rejections` counts those on this node. All rejections of metadata happen on the controller.
    public record Use(MemoryKind kind, long usedBytes, long limitBytes, long rejections) {}

    /// `properties` are what the node was started with.
    public NodeMemory(int nodeId, long heapBytes, Map<String, String> properties) {
        this.limits = new MemoryLimits(nodeId, heapBytes, properties, this::onRejected);
        for (MemoryKind kind : MemoryKind.values()) {
            rejections.put(kind, new LongAdder());
            logs.put(kind, new RateLimitedLogger(LOG, Level.WARN));
            if (!MetadataCosts.KINDS.contains(kind))
                pools.put(kind, new MemoryPool(limits.of(kind, image), limits.onRejected()));
        }
        children = new Lazy<>(() -> new ChildMemory(BudgetInputs.read(heapBytes, properties), ResidentMemory::bytesOf));
        // Settings that overcommit the memory are logged at the start.
        if (!Collections.disjoint(properties.keySet(), BUDGET_SETTINGS)) {
            var _ = children.get();
        }
    }

    @Override
    public ChildMemory children() {
        return children.get();
    }

    /// The limits for the controller.
    public MemoryLimits limits() {
        return limits;
    }

    @Override
    public MemoryPool pool(MemoryKind kind) {
        return requireNonNull(pools.get(kind));
    }

    @Override
    public void onImage(ImageDelta delta) {
        ClusterImage after = delta.after();
        image = after;
        metadataBytes = new ConcurrentHashMap<>();
        if (!delta.nodes().isEmpty() || !delta.configs().isEmpty())
            pools.forEach((kind, pool) -> pool.setLimit(limits.of(kind, after)));
        shareOut(MemoryKind.GROUPS, Topic.GROUP_METADATA_TOPIC_NAME, delta);
        shareOut(MemoryKind.TRANSACTIONS, Topic.TRANSACTION_STATE_TOPIC_NAME, delta);
    }

    /// After a failover this node may coordinate every partition of `name` that it has a replica of. So it admits only
    /// the part of the limit that belongs to the partitions it leads, and at least that of an even spread.
    private void shareOut(MemoryKind kind, String name, ImageDelta delta) {
        TopicImage topic = delta.after().topicsByName().get(name);
        if (topic == null || !delta.topics().contains(topic.id())) return;
        List<PartitionImage> here = topic.partitions().stream()
                .filter(partition -> partition.replicas().contains(limits.nodeId()))
                .toList();
        long led = here.stream()
                .filter(partition -> partition.leader() == limits.nodeId())
                .count();
        pool(kind)
                .setShare(
                        here.isEmpty()
                                ? 1
                                : Math.max(
                                        (double) led / here.size(),
                                        1.0 / here.getFirst().replicas().size()));
    }

    private void onRejected(MemoryKind kind, String message) {
        requireNonNull(rejections.get(kind)).increment();
        requireNonNull(logs.get(kind)).line().addKeyValue("reason", message).log("rejected at a memory limit");
    }

    /// The usage of every kind. It may visit all metadata, so do not call it on an event loop.
    public List<Use> uses() {
        Map<MemoryKind, Long> known = metadataBytes; // Read first: `image` is then at least as new.
        ClusterImage now = image;
        List<Use> uses = new ArrayList<>();
        for (MemoryKind kind : MemoryKind.values()) {
            MemoryPool pool = pools.get(kind);
            long usedBytes = pool == null
                    ? known.computeIfAbsent(kind, _ -> MetadataCosts.usedBytes(kind, now))
                    : pool.usedBytes();
            MemoryLimit limit = pool == null ? limits.of(kind, now) : pool.limit();
            uses.add(new Use(
                    kind,
                    usedBytes,
                    limit.bytes(),
                    requireNonNull(rejections.get(kind)).sum()));
        }
        return uses;
    }

    /// A sentence for each limit that is nearly reached, if clients would be rejected at it, and for an overcommit.
    public List<String> warnings() {
        Stream<String> nearlyFull = uses().stream()
                .filter(use -> use.kind().rejectsClients() && use.usedBytes() > use.limitBytes() * NEARLY_FULL)
                .map(use -> use.kind().contents()
                        + (pools.containsKey(use.kind()) ? " on node " + limits.nodeId() : "")
                        + " take " + 100 * use.usedBytes() / Math.max(1, use.limitBytes())
                        + " % of their memory limit: raise the heap or "
                        + use.kind().setting());
        Stream<String> overcommit =
                children().overcommit().map(reason -> "on node " + limits.nodeId() + ", " + reason).stream();
        return Stream.concat(nearlyFull, overcommit).toList();
    }
}
