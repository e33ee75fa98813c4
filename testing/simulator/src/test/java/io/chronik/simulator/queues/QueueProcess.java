package io.chronik.simulator.queues;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Backoff;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.groups.coordinator.ShareGroups;
import io.chronik.groups.share.ShareAuthorization;
import io.chronik.groups.share.ShareGroupApis;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.queues.api.ShareApis;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.Destination;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.deadletter.PeerTopicClient;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.scan.DueForms;
import io.chronik.queues.retention.QueueHolds;
import io.chronik.queues.retention.QueueUses;
import io.chronik.queues.runtime.QueueConfig;
import io.chronik.queues.runtime.RuntimeContext;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.queues.session.ShareSessions;
import io.chronik.queues.state.LaneShareStates;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.WallClock;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.queues.model.Content;
import io.chronik.simulator.queues.model.GroupRules;
import io.chronik.simulator.queues.model.ObservedProcess;
import io.chronik.simulator.queues.model.WrittenTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;

/// The production code for queues in one simulated process, wired as in a real node.
final class QueueProcess {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final int MAX_SESSIONS = 1_000;
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final long IDLE_MS = 300;
    private static final long RETENTION_MS = 60_000;
    private static final Map<String, String> COORDINATOR = Map.of(
            "share.coordinator.write.timeout.ms", "400",
            "share.coordinator.state.topic.prune.interval.ms", "300",
            "share.coordinator.cold.partition.snapshot.interval.ms", "300",
            "share.coordinator.snapshot.update.records.per.snapshot",
                    Integer.toString(WrittenTopics.UPDATES_PER_SNAPSHOT));

    private final SimulatedQueue queue;
    private final ClientApis.Context node;
    private final SeededRandom chance;
    private final ObservedProcess observed;
    private final StateStore store;
    private final Lazy<ShareApis> apis = new Lazy<>(this::build);
    private final Lazy<ShareGroupApis> groupApis = new Lazy<>(this::buildGroupApis);
    private final List<ShareConnection> connections = new ArrayList<>();

    QueueProcess(SimulatedQueue queue, ClientApis.Context node, SeededRandom chance) {
        this.queue = queue;
        this.node = node;
        this.chance = chance;
        this.observed = new ObservedProcess(node.nodeId(), node.process(), node.node()::partition);
        this.store = LaneShareStates.on(
                        node.nodeId(),
                        COORDINATOR,
                        node.apis(),
                        node.coordinators(),
                        node.metadata(),
                        node.peers(),
                        node.process()::quietLane,
                        node.process().slowLane(),
                        key -> queue.redrives().withdraw(node.process(), key))
                .get();
        ShareAuthorization.all().forEach(authorization -> node.apis().add(authorization, this::coordinate));
        node.node().onClientDrop(this::closeConnections);
        node.registry()
                .holds()
                .register(new QueueHolds(new QueueHolds.Ports(
                        node.metadata()::image,
                        this::uses,
                        store,
                        () -> CompletableFuture.completedFuture(_ -> Long.MAX_VALUE),
                        () -> queue.cluster().time().nowMs(),
                        node.process().quietLane(),
                        task -> node.process().afterUs(50, task))));
    }

    /// A real node accepts no client before it has metadata, as on a new disk.
    private void coordinate(ClientRequest request) {
        if (MetadataVersions.finalized(node.metadata().image()) < MetadataVersions.QUEUES)
            request.close("the node has no metadata yet");
        else groupApis.get().handle(request);
    }

    private ShareGroupApis buildGroupApis() {
        return new ShareGroupApis(
                new ShareGroups(node.groups().get(), node.metadata()::image, node.coordinators()::shareStates),
                node.coordinators(),
                node.metadata());
    }

    private QueueUses uses() {
        GroupRules rules = queue.rules()
                .versions()
                .get(QueueOperator.versionIn(node.metadata().image()));
        var group = new QueueUses.Group(
                SimulatedQueue.GROUP, rules.delay() ? Content.DUE_HEADER : "", SimulatedTopics.DEAD_LETTERS, true);
        return new QueueUses(this, List.of(group), Set.of(SimulatedTopics.DEAD_LETTERS));
    }

    private ShareApis build() {
        SimulatedProcess process = node.process();
        long aheadMs = chance.between(0, queue.conditions().clockSkewMs());
        WallClock clock = () -> queue.cluster().time().nowMs() + aheadMs;
        MemoryPool memory = MemoryPool.unlimited(MemoryKind.QUEUES);
        KeptReads reads = new KeptReads(memory);
        DeadLetters deadLetters = deadLetters(clock, memory);
        SharePartitions partitions = SharePartitions.start(new RuntimeContext(
                _ -> process.quietLane(),
                process.slowLane()::execute,
                clock,
                new PartitionLookup(node.metadata(), node.registry()),
                (image, _, _) -> configIn(image),
                new ObservedStore(
                        store,
                        queue,
                        observed,
                        process,
                        chance,
                        queue.conditions().writeFailurePercent()),
                deadLetters,
                queue.redrives().factory(process, deadLetters, reads, node.metadata()::image),
                memory,
                reads,
                IDLE_MS));
        node.metadata().addListener(partitions);
        ShareSessions sessions = new ShareSessions(partitions, node.metadata()::image, MAX_SESSIONS, memory);
        return new ShareApis(
                sessions, node.leaders(), ReadAuthorizer.ALL, FetchMeter.NONE, node.metadata()::image, MAX_FETCH_BYTES);
    }

    private DeadLetters deadLetters(WallClock clock, MemoryPool memory) {
        return new DeadLetters(
                (groupId, source) -> {
                    ClusterImage image = node.metadata().image();
                    return Destination.of(
                            image, new EffectiveConfig(CATALOG, image, node.nodeId(), Map.of()), groupId, source);
                },
                new PeerTopicClient(
                        node.metadata(), node.peers()::to, node.process().quietLane()::execute),
                _ -> 0,
                memory,
                clock,
                node.process().quietLane());
    }

    private QueueConfig configIn(ClusterImage image) {
        GroupRules rules = queue.rules().versions().get(QueueOperator.versionIn(image));
        QueueSettings settings = new QueueSettings(
                rules.lockMs(),
                rules.deliveryLimit(),
                rules.window(),
                rules.windowCountsOffsets() ? QueueSettings.Window.OFFSETS : QueueSettings.Window.RECORDS,
                true,
                rules.deadLetters(),
                new Backoff(rules.backoffMs(), rules.backoffMaxMs()),
                rules.delay()
                        ? new QueueSettings.Delay(true, Content.DUE_HEADER, RETENTION_MS, true, DueForms.STRICT)
                        : QueueSettings.Delay.OFF,
                rules.keyOrder(),
                queue.conditions().limits());
        return new QueueConfig(settings, rules.readCommitted(), queue.rules().startsAtLatest() ? "latest" : "earliest");
    }

    /// A node reads failed records as a consumer does, to write their dead letters.
    Map<ApiKeys, ApiHandler> reads() {
        PartitionLookup lookup = new PartitionLookup(node.metadata(), node.registry());
        Executor workers = node.process().quietLane()::execute;
        FetchHandler fetch = new FetchHandler(
                lookup,
                new ReadReplicas(node.nodeId(), node.metadata()::image, false),
                node.leaders(),
                chance.random(),
                node.process().quietLane(),
                workers,
                FetchMeter.NONE,
                MAX_FETCH_BYTES,
                ReadAuthorizer.ALL,
                MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));
        return Map.of(
                ApiKeys.FETCH,
                fetch,
                ApiKeys.LIST_OFFSETS,
                new ListOffsetsHandler(lookup, workers, node.process().quietLane()));
    }

    SimulatedProcess process() {
        return node.process();
    }

    ShareStateAdmin states() {
        return node.coordinators().shareStates();
    }

    /// `reset` tells the consumer that the node has closed the connection.
    ShareConnection accept(String member, Runnable reset) {
        connections.removeIf(ShareConnection::isClosed);
        connections.add(new ShareConnection(queue, node.node(), observed, this::serve, member, reset));
        return connections.getLast();
    }

    private void serve(ClientRequest request) {
        if (request.body().apiKey() == ApiKeys.SHARE_FETCH) apis.get().fetch(request);
        else apis.get().acknowledge(request);
    }

    /// As a node does that is cut off from its cluster, or has stalled.
    void closeConnections() {
        List.copyOf(connections).forEach(ShareConnection::closeByNode);
    }
}
