package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.groups.api.GroupApis;
import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.server.api.AdvertisedAddress;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.api.records.TransactionVerifier;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.coordinator.Coordinators;
import io.chronik.server.coordinator.ReplicaCoordinatorLog;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.partitions.LeadershipListener;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.partitions.TopicSettingsSource;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.transactions.api.MarkerAppends;
import io.chronik.transactions.api.MarkerSender;
import io.chronik.transactions.api.PeerLeaders;
import io.chronik.transactions.api.ProducerIdBlock;
import io.chronik.transactions.api.TransactionApis;
import io.chronik.transactions.api.TransactionCoordinatorClient;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.ProducerIds;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.TransactionSettings;
import io.chronik.transactions.coordinator.Transactions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.server.authorizer.Authorizer;

/// The coordinators of a node, which need each other: groups ask that of transactions whether offsets are part of
/// one, and are told by it how that has ended.
public final class NodeCoordinators implements AutoCloseable {
    private final TransactionVerifier gate = new TransactionVerifier(this::ask);
    private final Groups groups;
    private final Transactions transactions;
    private final TransactionApis transactionApis;
    private final Coordinators coordinators;
    private final TransactionCoordinatorClient questions;

    /// What of a node they stand on.
    ///
    /// @param lanes makes a lane, given what it is for
    /// @param workers for what may block
    public record Ground(
            int nodeId,
            MetadataService metadata,
            PartitionRegistry registry,
            TopicSettingsSource settings,
            PeerNetwork peers,
            AdvertisedAddress addresses,
            TransactionMeter meter,
            Function<String, Lane> lanes,
            Executor workers) {}

    /// Makes the state machines. A simulator gives its own, without threads.
    public interface Machines {
        Groups groups(CoordinatorLog log);

        /// `version` tells the transaction version of the cluster.
        Transactions transactions(CoordinatorLog log, ProducerIds ids, MarkerWriter markers, IntSupplier version);
    }

    public NodeCoordinators(Ground ground, Machines machines) {
        int nodeId = ground.nodeId;
        MetadataService metadata = ground.metadata;
        CoordinatorLog log =
                new ReplicaCoordinatorLog(metadata, ground.registry, ground.settings, ground.workers, gate);
        groups = machines.groups(log);
        MarkerAppends markers = new MarkerAppends(new PartitionLookup(metadata, ground.registry), groups);
        ProducerIds ids = new ProducerIdBlock(nodeId, metadata, ground.lanes.apply("producer ids"));
        Lane timers = ground.lanes.apply("transactions between nodes");
        PeerLeaders leaders = new PeerLeaders(ground.peers, timers);
        transactions = machines.transactions(
                log,
                ids,
                new MarkerSender(nodeId, metadata::image, markers, leaders, timers, ground.meter),
                () -> FeatureUpdates.level(metadata.image(), FeatureUpdates.TRANSACTIONS));
        transactionApis = new TransactionApis(transactions, ids, markers, metadata);
        coordinators = new Coordinators(
                nodeId,
                List.of(new GroupApis(groups, metadata), transactionApis),
                metadata,
                ground.addresses,
                ground.lanes.apply("coordinators"));
        questions = new TransactionCoordinatorClient(
                nodeId, transactions, coordinators.topics().of(CoordinatorType.TRANSACTION), leaders, timers);
    }

    public static NodeCoordinators of(
            NodeResources ground,
            NodeReplicas replicas,
            MetadataService metadata,
            AdvertisedAddress addresses,
            Authorizer authorizer) {
        int nodeId = ground.config().nodeId();
        return new NodeCoordinators(
                new Ground(
                        nodeId,
                        metadata,
                        replicas.registry(),
                        replicas.settings(),
                        ground.peers().network(),
                        addresses,
                        ground.metrics().transactions(),
                        ground.strands()::lane,
                        ground.strands().workers()),
                new Threaded(
                        nodeId,
                        ground.config().settings().set(),
                        authorizer,
                        ground.metrics().transactions(),
                        ground.memory()));
    }

    /// Each with threads of its own.
    private record Threaded(
            int nodeId, Map<String, String> settings, Authorizer authorizer, TransactionMeter meter, NodeMemory memory)
            implements Machines {
        @Override
        public Groups groups(CoordinatorLog log) {
            return new Groups(nodeId, GroupSettings.of(settings), log, authorizer, memory.pool(MemoryKind.GROUPS));
        }

        @Override
        public Transactions transactions(
                CoordinatorLog log, ProducerIds ids, MarkerWriter markers, IntSupplier version) {
            return new Transactions(
                    TransactionSettings.of(settings),
                    log,
                    ids,
                    markers,
                    version,
                    meter,
                    memory.pool(MemoryKind.TRANSACTIONS));
        }
    }

    /// Nobody asks before this is built.
    private CompletableFuture<Map<TopicPartition, Errors>> ask(
            TransactionVerifier.Writer writer, Set<TopicPartition> partitions, boolean adds) {
        return questions.ask(writer, partitions, adds);
    }

    /// By which records of transactions get into partitions.
    public TransactionVerifier gate() {
        return gate;
    }

    public Groups groups() {
        return groups;
    }

    Transactions transactions() {
        return transactions;
    }

    public List<LeadershipListener> elections() {
        return coordinators.elections();
    }

    public Map<ApiKeys, ApiHandler> handlers() {
        return coordinators.handlers();
    }

    /// What other nodes ask.
    public Map<ApiKeys, ApiHandler> handlersOfNodes() {
        return transactionApis.ofNodes(coordinators.topics());
    }

    @Override
    public void close() {
        coordinators.close();
    }
}
