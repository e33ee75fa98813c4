package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.coordinators.VirtualLanes;
import io.chronik.host.config.HostPort;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.InMemoryMetadata;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.feature.ApiRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.server.share.SharePartitionKey;

/// The share coordinators of the nodes 1 to 3, on virtual time. The state topic has one partition, which node 1 leads
/// at first. Requests between the nodes go through bytes.
final class StateCluster implements PeerNetwork {
    static final TopicPartition STATE = new TopicPartition(Topic.SHARE_GROUP_STATE_TOPIC_NAME, 0);
    /// Of a topic with 10 partitions, which node 2 leads.
    static final Uuid ORDERS = new Uuid(7, 7);

    private static final Uuid STATE_ID = new Uuid(8, 8);
    private static final List<Integer> NODES = List.of(1, 2, 3);

    final VirtualLanes lanes = new VirtualLanes();
    final InMemoryCoordinatorLog log = new InMemoryCoordinatorLog();
    final InMemoryMetadata metadata = new InMemoryMetadata();
    /// Of all nodes together.
    final MemoryPool memory = MemoryPool.unlimited(MemoryKind.QUEUES);
    /// Each delivers one request that is on its way.
    final List<Runnable> held = new ArrayList<>();
    boolean holdsRequests;

    private final Map<Integer, StateService> services = new HashMap<>();
    private final Map<Integer, ApiRegistry.Handlers> handlers = new HashMap<>();
    private int coordinator = 1;
    private int coordinatorEpoch;

    StateCluster(Map<String, String> settings) {
        metadata.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES));
        metadata.apply(
                new Command.CreateTopic("orders", ORDERS, Collections.nCopies(10, ledBy(2, 0)), new TreeMap<>()));
        metadata.apply(new Command.CreateTopic(STATE.topic(), STATE_ID, List.of(ledBy(1, 0)), new TreeMap<>()));
        for (int nodeId : NODES) start(nodeId, settings);
        elect();
    }

    private void start(int nodeId, Map<String, String> settings) {
        Coordinators coordinators = new Coordinators(nodeId, metadata, _ -> log, _ -> {}, lanes.lane());
        ApiRegistry apis = new ApiRegistry(new AuthorizationTable());
        Lazy<StateService> service = new Lazy<>(() -> LaneShareStates.service(
                new StateService.Context(
                        nodeId,
                        settings,
                        metadata,
                        coordinators,
                        this,
                        memory,
                        lanes.lane(),
                        LaneShareStates.uncounted(CompletableFuture::completedFuture)),
                lanes::lane,
                lanes.lane()));
        var _ = ShareStates.register(apis, coordinators, metadata, service);
        services.put(nodeId, service.get());
        handlers.put(nodeId, apis.freeze());
    }

    private static PartitionImage ledBy(int leader, int leaderEpoch) {
        return new PartitionImage(NODES, NODES, leader, leaderEpoch, leaderEpoch);
    }

    static SharePartitionKey key(int partition) {
        return SharePartitionKey.getInstance("workers", ORDERS, partition);
    }

    StateService node(int nodeId) {
        return requireNonNull(services.get(nodeId));
    }

    /// What was not committed is lost. `nodeId` loads the rest from the log.
    void moveCoordinatorTo(int nodeId) {
        log.resign(STATE);
        log.loseUncommitted();
        node(coordinator).coordinator().onResignation(0, OptionalInt.empty());
        coordinator = nodeId;
        metadata.apply(new Command.AssignPartition(STATE_ID, 0, ledBy(nodeId, ++coordinatorEpoch)));
        elect();
    }

    private void elect() {
        log.lead(STATE, coordinatorEpoch);
        node(coordinator).coordinator().onElection(STATE_ID, 0, coordinatorEpoch);
    }

    /// The records of the state topic that have not been pruned.
    List<SimpleRecord> records() {
        List<SimpleRecord> records = new ArrayList<>();
        long startOffset = log.bounds(STATE).startOffset();
        for (var record : log.read(STATE, startOffset, Integer.MAX_VALUE).records()) {
            if (record.offset() >= startOffset) records.add(new SimpleRecord(record));
        }
        return records;
    }

    @Override
    public PeerConnection to(int nodeId, Purpose purpose) {
        return new PeerConnection() {
            @Override
            public CompletionStage<PeerResponse> send(
                    AbstractRequest.Builder<? extends AbstractRequest> builder, int timeoutMs) {
                AbstractRequest built = builder.build();
                var request = new RecordedRequest(
                        RecordedRequest.received(built.apiKey(), built.version(), built.data()),
                        new RecordedConnection());
                ApiRegistry.Handlers peer = requireNonNull(handlers.get(nodeId));
                ApiHandler handler = peer.forNodes()
                        .getOrDefault(built.apiKey(), peer.nodeExtensions().orElse(_ -> {}));
                if (holdsRequests) held.add(() -> handler.handle(request));
                else handler.handle(request);
                return request.sent().thenApply(response -> new PeerResponse(response, () -> {}));
            }

            @Override
            public void onClosed(Consumer<Reason> told) {}
        };
    }

    @Override
    public PeerConnection to(HostPort address, Purpose purpose) {
        throw new UnsupportedOperationException("all nodes have an id");
    }

    @Override
    public void close() {}
}
