package io.chronik.simulator;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.LaneThreads;
import io.chronik.groups.GroupsFeature;
import io.chronik.groups.api.GroupApis;
import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.groups.coordinator.Groups;
import io.chronik.groups.coordinator.LaneGroups;
import io.chronik.groups.monitoring.GroupTimelines;
import io.chronik.groups.sharestate.EndOffsets;
import io.chronik.groups.sharestate.SharePersister;
import io.chronik.groups.sharestate.SharePorts;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.partitions.api.ProtocolExtensions;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.ProduceHandler;
import io.chronik.partitions.api.records.ProduceMeter;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.coordinator.ReplicaCoordinatorLog;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.simulator.client.GroupMembers;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.transactions.TransactionsFeature;
import io.chronik.transactions.api.TransactionApis;
import io.chronik.transactions.coordinator.LaneTransactions;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.TransactionSettings;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The group and transaction request handlers of one simulated process, wired as in a real node.
public final class ClientApis {
    private static final Settings USUAL = Settings.of(
            Map.of(
                    "offsets.commit.timeout.ms",
                    "400",
                    "group.consumer.session.timeout.ms",
                    Integer.toString(GroupMembers.SESSION_MS),
                    "group.consumer.min.session.timeout.ms",
                    "100",
                    "group.consumer.heartbeat.interval.ms",
                    "50",
                    "group.consumer.min.heartbeat.interval.ms",
                    "50",
                    "group.consumer.assignment.interval.ms",
                    "0"),
            Map.of(
                    "group.share.session.timeout.ms", "300",
                    "group.share.min.session.timeout.ms", "100",
                    "group.share.heartbeat.interval.ms", "50",
                    "group.share.min.heartbeat.interval.ms", "50",
                    "group.share.assignment.interval.ms", "0"));
    /// State lasts as long as by default, but the timers that look for it do not follow the `Calendar`.
    private static final Settings AGING = Settings.of(
            Map.of(
                    "offsets.commit.timeout.ms",
                    "400",
                    "offsets.retention.check.interval.ms",
                    "70",
                    "transaction.remove.expired.transaction.cleanup.interval.ms",
                    "70"),
            Map.of());

    private final Map<ApiKeys, ApiHandler> ofClients;
    private final Map<ApiKeys, ApiHandler> ofNodes;
    private final ProtocolExtensions nodeExtensions;
    private final Runnable close;
    private boolean open = true;

    private record Settings(GroupSettings groups, TransactionSettings transactions) {
        static Settings of(Map<String, String> general, Map<String, String> ofShareGroups) {
            Map<String, String> properties = new TreeMap<>(general);
            properties.putAll(ofShareGroups);
            return new Settings(GroupSettings.of(properties), TransactionSettings.of(properties));
        }
    }

    /// What a simulation adds to each process.
    public interface Extra {
        Extra NONE = _ -> Map.of();

        /// May register handlers, as a feature does. Returns those that only other nodes use.
        Map<ApiKeys, ApiHandler> install(Context context);
    }

    /// @param node not fully constructed yet
    public record Context(
            int nodeId,
            SimulatedNode.RunningNode node,
            SimulatedProcess process,
            MetadataService metadata,
            PartitionRegistry registry,
            PeerNetwork peers,
            ApiRegistry apis,
            Coordinators coordinators,
            Supplier<Groups> groups,
            LeaderHints leaders) {}

    private ClientApis(
            Map<ApiKeys, ApiHandler> ofClients,
            Map<ApiKeys, ApiHandler> ofNodes,
            ProtocolExtensions nodeExtensions,
            Runnable close) {
        this.nodeExtensions = nodeExtensions;
        this.ofClients = ofClients;
        this.ofNodes = ofNodes;
        this.close = close;
    }

    /// Where the cluster has no such clients.
    static ClientApis none() {
        return new ClientApis(Map.of(), Map.of(), new ProtocolExtensions(Map.of()), () -> {});
    }

    static ClientApis of(
            int nodeId,
            SimulatedNode.RunningNode node,
            MetadataService metadata,
            PartitionRegistry registry,
            Cluster cluster) {
        Settings settings = cluster.has(Feature.CALENDAR) ? AGING : USUAL;
        SimulatedProcess process = node.process();
        PeerNetwork peers = node.peers();
        AdvertisedAddress addresses = (id, _) -> Optional.of(new AdvertisedAddress.Endpoint("node-" + id, 9092));
        Executor workers = process.quietLane()::execute;
        Coordinators coordinators = new Coordinators(
                nodeId,
                metadata,
                verifier -> new WaitingLog(
                        process, new ReplicaCoordinatorLog(metadata, registry, cluster.topics(), workers, verifier)),
                registry::addLeadershipListener,
                process.quietLane());
        CoordinatorLog log = coordinators.log();
        Supplier<CoordinatorThreads> threads =
                () -> LaneThreads.of(process::quietLane, process.slowLane(), cluster::wallMs);
        ApiRegistry apis = new ApiRegistry(new AuthorizationTable());
        SharePorts shares = new SharePorts(
                new SharePersister(coordinators::shareStates),
                new EndOffsets(nodeId, metadata::image, registry::readOnly, peers));
        Lazy<Groups> groups = new Lazy<>(
                () -> LaneGroups.on(nodeId, settings.groups, log, process::quietLane, threads.get(), shares));
        GroupsFeature.register(
                apis,
                coordinators,
                new Lazy<>(() -> new GroupApis(groups.get(), new GroupTimelines(), coordinators, metadata)));
        TransactionsFeature.register(
                apis,
                coordinators,
                new Lazy<>(() -> new TransactionApis(
                        new TransactionApis.Context(
                                nodeId,
                                metadata,
                                registry,
                                coordinators,
                                peers,
                                _ -> process.quietLane(),
                                TransactionMeter.NONE),
                        (ids, markers, version) -> LaneTransactions.on(
                                settings.transactions,
                                log,
                                ids,
                                markers,
                                version,
                                process::quietLane,
                                threads.get()))));
        LeaderHints leaders = new LeaderHints(metadata::image, addresses);
        Map<ApiKeys, ApiHandler> ofExtra = cluster.extraApis()
                .install(new Context(
                        nodeId, node, process, metadata, registry, peers, apis, coordinators, groups, leaders));
        ApiRegistry.Handlers handlers = apis.freeze();
        Map<ApiKeys, ApiHandler> ofClients = new TreeMap<>(handlers.forClients());
        ofClients.put(ApiKeys.FIND_COORDINATOR, coordinators.findCoordinatorHandler(addresses));
        ofClients.put(
                ApiKeys.PRODUCE,
                new ProduceHandler(
                        new PartitionLookup(metadata, registry),
                        leaders,
                        coordinators.verifier(),
                        handlers.batchChecks(),
                        new NoMeter()));
        Map<ApiKeys, ApiHandler> ofNodes = new TreeMap<>(handlers.forNodes());
        ofNodes.put(ApiKeys.PRODUCE, ofClients.get(ApiKeys.PRODUCE));
        ofNodes.putAll(ofExtra);
        return new ClientApis(ofClients, ofNodes, handlers.nodeExtensions(), coordinators::close);
    }

    public void serve(ClientRequest request) {
        Objects.requireNonNull(ofClients.get(request.body().apiKey())).handle(request);
    }

    /// What other nodes ask for them.
    Map<ApiKeys, ApiHandler> ofNodes() {
        return ofNodes;
    }

    /// Such as the notice of a share group's reset.
    ProtocolExtensions nodeExtensions() {
        return nodeExtensions;
    }

    /// False when the node has hung up on its clients.
    public boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
        close.run();
    }

    private record NoMeter() implements ProduceMeter {
        @Override
        public void onProduced(String topic, int batches, int failed, long sizeBytes) {}
    }

    /// A coordinator's thread stands still in [#append] until it is its turn on the partition's lane.
    private record WaitingLog(SimulatedProcess process, CoordinatorLog log) implements CoordinatorLog {
        @Override
        public long append(TopicPartition partition, MemoryRecords records) {
            return process.waiting(() -> log.append(partition, records));
        }

        @Override
        public long appendMarker(TopicPartition partition, MemoryRecords marker, int transactionVersion) {
            return process.waiting(() -> log.appendMarker(partition, marker, transactionVersion));
        }

        @Override
        public CompletableFuture<Void> admit(
                TopicPartition partition, String transactionalId, long producerId, short producerEpoch, boolean adds) {
            return log.admit(partition, transactionalId, producerId, producerEpoch, adds);
        }

        @Override
        public void watch(TopicPartition partition, HighWatermarkListener listener) {
            log.watch(partition, listener);
        }

        @Override
        public void unwatch(TopicPartition partition, HighWatermarkListener listener) {
            log.unwatch(partition, listener);
        }

        @Override
        public Bounds bounds(TopicPartition partition) {
            return log.bounds(partition);
        }

        @Override
        public MemoryRecords read(TopicPartition partition, long fromOffset, int maxBytes) {
            return log.read(partition, fromOffset, maxBytes);
        }

        @Override
        public boolean isShortOfSpace(TopicPartition partition) {
            return log.isShortOfSpace(partition);
        }

        @Override
        public void requireRoom() {
            log.requireRoom();
        }

        @Override
        public int maxMessageSizeBytes(TopicPartition partition) {
            return log.maxMessageSizeBytes(partition);
        }

        @Override
        public CompletableFuture<Void> deleteRecords(TopicPartition partition, long offset) {
            return log.deleteRecords(partition, offset);
        }
    }
}
