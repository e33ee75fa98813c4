package io.chronik.server.metrics;

import static java.util.Objects.requireNonNull;

import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.api.metrics.MetricRegistry;
import io.chronik.api.metrics.SeriesLimit;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.log.LogStore;
import io.chronik.log.config.SyncRoute;
import io.chronik.net.NetworkMeter;
import io.chronik.partitions.LeadershipListener;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.ProduceMeter;
import io.chronik.partitions.replica.ReplicationMeter;
import io.chronik.quorum.transport.MeteredTransport;
import io.chronik.quorum.transport.RaftTransport;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.MetricsSource.State;
import io.chronik.server.sentinel.SentinelMeter;
import io.chronik.tls.CertificateMeter;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// All metrics of a node. Other parts of the node count into its meters from any thread. Each scrape also reads the
/// [MetricsSource] and calls the features' collectors. The first scrape loads the Prometheus library.
public final class NodeMetrics implements MetricRegistry {
    /// Loaded on first use.
    private static final class Jvm {
        static final PrometheusRegistry REGISTRY = new PrometheusRegistry();

        static final ThreadMeters THREADS = new ThreadMeters();

        static {
            JvmMetrics.builder().register(REGISTRY);
        }

        /// Dashboards use both the old and the new name of this metric.
        static void collect(MetricFamilies families) {
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            Family used = families.localGauge("jvm_memory_bytes_used", "Older name of jvm_memory_used_bytes.", "area");
            used.add(memory.getHeapMemoryUsage().getUsed(), "heap");
            used.add(memory.getNonHeapMemoryUsage().getUsed(), "nonheap");
        }

        private Jvm() {}
    }

    private final MetricsSource source;
    private final RequestMeters requests;
    private final TopicMeters topics;
    private final StorageMeters storage;
    private final ReplicationMeters replication;
    private final SentinelMeters sentinel;
    private final CertificateMeters certificates;
    private final MessagesInMeter led;
    private long messages;
    private final RaftChannelMeters raftChannel;
    private final List<MetricCollector> collectors;
    private final AtomicReference<IntSupplier> timeoutFactor;
    private final AtomicReference<Supplier<List<NodeMemory.Use>>> memory;
    private final HandOverMeters handOver;
    private final SharedScrapes scrapes;
    private final FeatureGuard guard;

    public NodeMetrics(MetricsSource source) {
        this.source = source;
        guard = FeatureGuard.REQUIRED;
        requests = new RequestMeters();
        topics = new TopicMeters(SeriesLimit.TOPICS.count());
        scrapes = new SharedScrapes();
        storage = new StorageMeters();
        replication = new ReplicationMeters();
        sentinel = new SentinelMeters();
        certificates = new CertificateMeters();
        led = new MessagesInMeter(source::hasTopic);
        raftChannel = new RaftChannelMeters();
        collectors = new CopyOnWriteArrayList<>();
        handOver = new HandOverMeters();
        timeoutFactor = new AtomicReference<>(() -> 1);
        memory = new AtomicReference<>(List::of);
    }

    private NodeMetrics(NodeMetrics shared, FeatureGuard guard) {
        this.guard = guard;
        source = shared.source;
        requests = shared.requests;
        topics = shared.topics;
        scrapes = shared.scrapes;
        storage = shared.storage;
        replication = shared.replication;
        sentinel = shared.sentinel;
        certificates = shared.certificates;
        led = shared.led;
        raftChannel = shared.raftChannel;
        collectors = shared.collectors;
        handOver = shared.handOver;
        timeoutFactor = shared.timeoutFactor;
        memory = shared.memory;
    }

    /// The same metrics for an optional feature. A scrape omits the samples of its collector if that fails.
    public NodeMetrics guardedBy(FeatureGuard feature) {
        return new NodeMetrics(this, feature);
    }

    @Override
    public void register(MetricCollector collector) {
        collectors.add(guard.isOptional() ? families -> collectGuarded(collector, families) : collector);
    }

    private void collectGuarded(MetricCollector collector, MetricFamilies families) {
        try {
            if (!guard.isDisabled()) families.addAllOrNone(collector);
        } catch (Throwable failure) {
            var _ = guard.onRequestFailed(failure);
        }
    }

    public void watch(LogStore store, Path directory) {
        register(DeviceMetrics.of(directory)::collect);
        register(new DiskSpaceMetrics(store.space()::usage));
        register(families -> MemoryMetrics.collect(families, store.tailUsage()));
    }

    public void watch(NodeMemory limited) {
        memory.set(limited::uses);
        register(families -> MemoryMetrics.collect(families, limited.children()));
    }

    /// The meter for [io.chronik.net.listener.SocketServer].
    public NetworkMeter network() {
        return requests;
    }

    public ProduceMeter produced() {
        return topics;
    }

    public FetchMeter fetched() {
        return topics;
    }

    public ReplicationMeter replication() {
        return replication;
    }

    public SentinelMeter sentinel() {
        return sentinel;
    }

    /// Sets the source of the factor by which overload extends the session timeout.
    public void timeoutFactor(IntSupplier current) {
        timeoutFactor.set(current);
    }

    public HandOverMeters handOver() {
        return handOver;
    }

    public CertificateMeter certificates() {
        return certificates;
    }

    /// Must be added to the partition registry before it opens a partition.
    public LeadershipListener leadership() {
        return led;
    }

    /// `transport`, with its requests counted.
    public RaftTransport metered(RaftTransport transport) {
        return new MeteredTransport(transport, raftChannel);
    }

    /// Records a group commit; see [io.chronik.log.sync.DiskSyncer.Listener]. Any thread.
    public void onSyncRound(int clients, long bytes, long durationNs) {
        storage.onGroupCommit(clients, bytes, durationNs);
    }

    public void onCommitRouted(SyncRoute route) {
        storage.onRouted(route);
    }

    public void onSyncFailed() {
        storage.onSyncFailed();
    }

    public long producedBytes() {
        return topics.bytesIn();
    }

    /// Use it for one thread only.
    public TrafficTotals traffic() {
        if (source.haveReplicasChanged()) messages = led.messages();
        return new TrafficTotals(System.nanoTime(), messages, topics.bytesIn(), topics.bytesOut(), storage.fsyncs());
    }

    /// The media type of a scrape.
    public String contentType() {
        return PrometheusTextFormatWriter.CONTENT_TYPE;
    }

    /// Writes a scrape in Prometheus' text format.
    @FunctionalInterface
    public interface Scrape {
        void writeTo(OutputStream out) throws IOException;
    }

    /// Takes a snapshot of all metrics. May block briefly. Thread-safe.
    public Scrape scrape() {
        return scrapes.take(out -> {
            MetricSnapshots own = collect().build();
            MetricSnapshots jvm = Jvm.REGISTRY.scrape();
            PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
            writer.write(out, own, EscapingScheme.DEFAULT);
            writer.write(out, jvm, EscapingScheme.DEFAULT);
        });
    }

    /// The metrics that a scrape would declare now, without those of the JVM. The metrics reference is made of these.
    public List<MetricFamilies.Definition> definitions() {
        return collect().definitions();
    }

    private MetricFamilies collect() {
        MetricFamilies families = new MetricFamilies(source.isCutOff());
        families.localGauge(
                        "chronik_quorum_connected",
                        "1 while this node follows the metadata quorum. At 0, it omits the gauges that may be outdated.")
                .add(families.isCutOff() ? 0 : 1);
        Optional<State> state = source.state();
        state.ifPresent(now -> ClusterMetrics.collect(families, now, SeriesLimit.PARTITIONS.count()));
        state.ifPresent(now -> BlockedReadMetrics.collect(families, now));
        if (state.isPresent()) BalancingMetrics.collect(families, source.balancing());
        Optional<Set<String>> known = state.map(State::topicsHere);
        known.ifPresent(names -> topics.expect(families, names));
        // While it is unknown which topics this node has, all series are kept.
        Predicate<String> here = topic -> known.isEmpty() || known.get().contains(topic);
        led.collect(families, here);
        topics.collect(families, here);
        requests.collect(families);
        storage.collect(families);
        replication.collect(families);
        sentinel.collect(families);
        handOver.collect(families);
        families.localGauge(
                        "chronik_overload_timeout_factor",
                        "Factor by which the session timeout is extended because the machine is overloaded; 1 if it is not.")
                .add(requireNonNull(timeoutFactor.get()).getAsInt());
        MemoryMetrics.collect(families, requireNonNull(memory.get()).get());
        certificates.collect(families, Instant.now());
        raftChannel.collect(families);
        Jvm.THREADS.collect(families);
        Jvm.collect(families);
        DiskIoMetrics.collect(families);
        collectors.forEach(collector -> collector.collect(families));
        families.declareOmitted();
        return families;
    }
}
