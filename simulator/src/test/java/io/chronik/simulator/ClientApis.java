package io.chronik.simulator;

import io.chronik.coordinators.CoordinatorLog;
import io.chronik.groups.coordinator.GroupSettings;
import io.chronik.groups.coordinator.Groups;
import io.chronik.groups.coordinator.LaneGroups;
import io.chronik.server.api.AdvertisedAddress;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.records.LeaderHints;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.api.records.ProduceHandler;
import io.chronik.server.api.records.ProduceMeter;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.partitions.TopicSettingsSource;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.server.wiring.NodeCoordinators;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.transactions.coordinator.LaneTransactions;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.ProducerIds;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.TransactionSettings;
import io.chronik.transactions.coordinator.Transactions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// What the clients of groups and transactions ask of a process, put together as `Node` does it.
public final class ClientApis {
    private static final GroupSettings GROUPS = GroupSettings.of(Map.of("offsets.commit.timeout.ms", "400"));
    private static final TransactionSettings TRANSACTIONS = TransactionSettings.of(Map.of());

    private final Map<ApiKeys, ApiHandler> ofClients;
    private final Map<ApiKeys, ApiHandler> ofNodes;
    private final Runnable close;
    private boolean open = true;

    private ClientApis(Map<ApiKeys, ApiHandler> ofClients, Map<ApiKeys, ApiHandler> ofNodes, Runnable close) {
        this.ofClients = ofClients;
        this.ofNodes = ofNodes;
        this.close = close;
    }

    /// Where the cluster has no such clients.
    static ClientApis none() {
        return new ClientApis(Map.of(), Map.of(), () -> {});
    }

    static ClientApis of(
            int nodeId,
            SimulatedProcess process,
            MetadataService metadata,
            PartitionRegistry registry,
            TopicSettingsSource topics,
            PeerNetwork peers) {
        AdvertisedAddress addresses = (node, _) -> Optional.of(new AdvertisedAddress.Endpoint("node-" + node, 9092));
        NodeCoordinators coordinators = new NodeCoordinators(
                new NodeCoordinators.Ground(
                        nodeId,
                        metadata,
                        registry,
                        topics,
                        peers,
                        addresses,
                        TransactionMeter.NONE,
                        _ -> process.quietLane(),
                        process.quietLane()::execute),
                new Machines(nodeId, process));
        coordinators.elections().forEach(registry::addLeadershipListener);
        Map<ApiKeys, ApiHandler> ofClients = new TreeMap<>(coordinators.handlers());
        ofClients.put(
                ApiKeys.PRODUCE,
                new ProduceHandler(
                        new PartitionLookup(metadata, registry),
                        new LeaderHints(metadata::image, addresses),
                        coordinators.gate(),
                        new NoMeter()));
        return new ClientApis(ofClients, coordinators.handlersOfNodes(), coordinators::close);
    }

    public void serve(ClientRequest request) {
        Objects.requireNonNull(ofClients.get(request.body().apiKey())).handle(request);
    }

    /// What other nodes ask for them.
    Map<ApiKeys, ApiHandler> ofNodes() {
        return ofNodes;
    }

    /// False when the node has hung up on its clients.
    public boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
        close.run();
    }

    /// On lanes.
    private record Machines(int nodeId, SimulatedProcess process) implements NodeCoordinators.Machines {
        @Override
        public Groups groups(CoordinatorLog log) {
            return LaneGroups.on(nodeId, GROUPS, new WaitingLog(process, log), process::quietLane, process.slowLane());
        }

        @Override
        public Transactions transactions(
                CoordinatorLog log, ProducerIds ids, MarkerWriter markers, IntSupplier version) {
            return LaneTransactions.on(
                    TRANSACTIONS,
                    new WaitingLog(process, log),
                    ids,
                    markers,
                    version,
                    process::quietLane,
                    process.slowLane());
        }
    }

    private record NoMeter() implements ProduceMeter {
        @Override
        public void onProduced(String topic, int sizeBytes) {}

        @Override
        public void onProduceFailed(String topic) {}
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
        public int maxMessageSizeBytes(TopicPartition partition) {
            return log.maxMessageSizeBytes(partition);
        }

        @Override
        public CompletableFuture<Void> deleteRecords(TopicPartition partition, long offset) {
            return log.deleteRecords(partition, offset);
        }
    }
}
