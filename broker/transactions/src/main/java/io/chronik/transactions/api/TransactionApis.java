package io.chronik.transactions.api;

import io.chronik.api.records.CommitPause;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.coordinators.Coordinator;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.ProducerIds;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.Transactions;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Connects a transaction coordinator to its node, and dispatches the transaction APIs to their handlers.
public final class TransactionApis implements ApiHandler {
    /// The parts of a node that transactions use.
    ///
    /// @param lanes creates a lane with the given name
    public record Context(
            int nodeId,
            MetadataService metadata,
            PartitionRegistry replicas,
            Coordinators coordinators,
            PeerNetwork peers,
            Function<String, Lane> lanes,
            TransactionMeter meter) {}

    /// Builds the state machine: with threads in a node, on lanes in the simulator.
    @FunctionalInterface
    public interface CoordinatorFactory {
        /// `version` returns the cluster's `transaction.version`.
        Transactions create(ProducerIds ids, MarkerWriter markers, IntSupplier version);
    }

    private final Transactions transactions;
    private final TransactionCoordinatorClient client;
    private final ProducerHandlers producers;
    private final TransactionAdminHandlers admin;
    private final ApiHandler initProducerId;
    private final ApiHandler addPartitions;
    private final ApiHandler writeMarkers;

    public TransactionApis(Context node, CoordinatorFactory factory) {
        MetadataService metadata = node.metadata;
        CoordinatorTopic topic = node.coordinators.topic(CoordinatorType.TRANSACTION);
        ProducerIds ids = new ProducerIdBlock(node.nodeId, metadata, node.lanes.apply("producer ids"));
        Lane timers = node.lanes.apply("transactions between nodes");
        PeerLeaders leaders = new PeerLeaders(node.peers, timers);
        MarkerAppends markers = new MarkerAppends(new PartitionLookup(metadata, node.replicas), node.coordinators);

        transactions = factory.create(
                ids,
                new MarkerSender(
                        node.nodeId,
                        metadata::image,
                        markers,
                        new TrashedMarkers(metadata),
                        leaders,
                        timers,
                        node.meter),
                () -> FeatureUpdates.level(metadata.image(), FeatureUpdates.TRANSACTIONS));
        client = new TransactionCoordinatorClient(node.nodeId, transactions, topic, leaders, timers);
        producers = new ProducerHandlers(node.coordinators, transactions);
        admin = new TransactionAdminHandlers(topic, transactions);
        initProducerId = new InitProducerIdHandler(ids, producers::init);
        addPartitions = new AddPartitionsHandler(topic, transactions, metadata);
        writeMarkers = new WriteMarkersHandler(markers, new LateMarkers());
    }

    public Coordinator<?> coordinator() {
        return transactions.coordinator();
    }

    public CommitPause commits() {
        return transactions::pauseCommits;
    }

    public TransactionVerifier.Coordinators client() {
        return client;
    }

    @Override
    public void handle(ClientRequest request) {
        switch (request.header().apiKey()) {
            case INIT_PRODUCER_ID -> initProducerId.handle(request);
            case ADD_PARTITIONS_TO_TXN -> addPartitions.handle(request);
            case ADD_OFFSETS_TO_TXN -> producers.addOffsets(request);
            case END_TXN -> producers.end(request);
            case WRITE_TXN_MARKERS -> writeMarkers.handle(request);
            case DESCRIBE_TRANSACTIONS -> admin.describe(request);
            case LIST_TRANSACTIONS -> admin.list(request);
            default -> throw new IllegalArgumentException(request.header().apiKey() + " is not a transaction API");
        }
    }
}
