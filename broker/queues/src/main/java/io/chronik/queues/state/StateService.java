package io.chronik.queues.state;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import io.chronik.quorum.controller.MetadataService;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.utils.Time;

/// The parts of the share coordinator and of its client on one node. Building them starts no thread: the coordinator
/// runs while its topic exists.
record StateService(
        Coordinator<StateShards> coordinator,
        ApiHandler handler,
        StateStore store,
        ShareStateAdmin admin,
        ResetNotices notices,
        PeerCalls remote) {

    /// @param settings the node's static settings
    /// @param lane for the client's state and timers
    record Context(
            int nodeId,
            Map<String, String> settings,
            MetadataService metadata,
            Coordinators coordinators,
            PeerNetwork peers,
            MemoryPool memory,
            Lane lane,
            Redriven redriven) {}

    static StateService onThreads(Context node) {
        return of(
                node,
                CoordinatorThreads.of("share"),
                (settings, time) ->
                        RuntimeThreads.of(StateShards.NAME, settings.library().shareCoordinatorNumThreads(), time));
    }

    static StateService of(
            Context node, CoordinatorThreads threads, BiFunction<CoordinatorSettings, Time, RuntimeThreads> runtime) {
        CoordinatorSettings settings = new CoordinatorSettings(node.settings());
        Coordinator<StateShards> coordinator = new Coordinator<>(
                InternalTopics.define(Topic.SHARE_GROUP_STATE_TOPIC_NAME, node.settings()),
                node.coordinators().log(),
                threads,
                ports -> new StateShards(node, ports, settings, runtime.apply(settings, ports.time())));
        CoordinatorTopic topic = node.coordinators().topic(CoordinatorType.SHARE);
        PeerCalls remote = new PeerCalls(node.peers(), node.lane());
        StateClient client = new StateClient(node, topic, coordinator, remote);
        ResetNotices notices = new ResetNotices(node, new CopyOnWriteArrayList<>());
        return new StateService(
                coordinator,
                new StateHandler(topic, coordinator),
                new LeaderStore(client, notices, new AtomicLong()),
                new GroupStore(client, notices, node.redriven()),
                notices,
                remote);
    }
}
