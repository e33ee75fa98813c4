package io.chronik.server.membership;

import io.chronik.base.Lane;
import io.chronik.server.config.ClusterConfig;
import io.chronik.server.config.DynamicQuorum;
import io.chronik.server.config.HostPort;
import io.chronik.server.membership.StaticBootstrap.Action;
import io.chronik.server.membership.StaticBootstrap.PeerState;
import io.chronik.server.quorum.MetadataLog;
import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.directory.BootstrapNode;
import io.chronik.server.quorum.directory.MetadataDirectory;
import io.chronik.server.quorum.directory.UnusableDataDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks for the cluster of a node with an empty data directory, until it is found or this node has to begin it.
///
/// Every node answers those who look, from its first moment on: [#response].
public final class ClusterDiscovery {
    static final long PAUSE_MS = 100;

    /// A waiting node says what for when that changes, and this often.
    static final long REMIND_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);

    /// Asks whoever listens at an address, within a second. A failure counts as silence.
    public interface Query {
        CompletionStage<PeerState> send(HostPort address);
    }

    /// How the responses lead to a cluster.
    public interface Policy {
        /// Addresses of all that may know something.
        List<HostPort> targets();

        /// `answers` by address; an address without one is silent.
        ///
        /// @throws UnusableDataDirectory when the nodes are of different clusters
        Action next(Map<HostPort, PeerState> answers);
    }

    private final Policy formation;
    private final Query question;
    private final Lane lane;
    private final CompletableFuture<Action> done = new CompletableFuture<>();
    /// Written on the lane.
    private volatile List<String> missing = List.of();

    private long remindAtMs;

    public ClusterDiscovery(Policy formation, Query question, Lane lane) {
        this.formation = formation;
        this.question = question;
        this.lane = lane;
    }

    /// The rule that the configuration of a node asks for.
    public static Policy policy(int nodeId, Uuid directoryId, ClusterConfig cluster) {
        return cluster.initialVoters().isEmpty()
                ? new DynamicBootstrap(nodeId, directoryId, cluster.dynamicQuorum(), cluster.members())
                : new StaticBootstrap(nodeId, new TreeMap<>(cluster.initialVoters()), cluster.members());
    }

    /// [Action.Found] or [Action.Join]; fails with [UnusableDataDirectory].
    public CompletableFuture<Action> start() {
        lane.execute(this::round);
        return done;
    }

    /// For whom it waits, in words. Any thread.
    public List<String> missing() {
        return missing;
    }

    /// The identity of the node whose data directory is new, written there.
    ///
    /// @param wantedClusterId the cluster's id that the operator gave, for a new one or to be sure
    /// @throws UnusableDataDirectory when the cluster is another one
    public static NodeIdentity settle(
            Action next, int nodeId, Optional<String> wantedClusterId, MetadataDirectory directory, RaftSettings raft) {
        return switch (next) {
            case Action.Bootstrap(List<BootstrapNode> others) ->
                directory.bootstrap(
                        nodeId,
                        wantedClusterId.orElseGet(() -> Uuid.randomUuid().toString()),
                        raft,
                        others);
            case Action.Join(String clusterId) -> {
                if (!wantedClusterId.orElse(clusterId).equals(clusterId)) {
                    throw new UnusableDataDirectory("the nodes named by --cluster or --join belong to cluster "
                            + clusterId + ", not to cluster " + wantedClusterId.get());
                }
                yield directory.join(nodeId, clusterId);
            }
            case Action.Wait(List<String> missing) -> throw new IllegalArgumentException("still missing " + missing);
        };
    }

    /// What a node says of itself before it takes part in anything: its cluster, or none, and who it is. Never before
    /// it knows what is on its disk: the founder of a second cluster would take that for none. The protocol has no
    /// field for the directory's id, and one for a rack that nobody asks for here.
    public static DescribeClusterResponseData response(
            Optional<String> clusterId, int nodeId, Uuid directoryId, HostPort internalAddress) {
        DescribeClusterResponseData answer = new DescribeClusterResponseData()
                .setClusterId(clusterId.orElse(""))
                .setControllerId(MetadataLog.Leader.NONE);
        answer.brokers()
                .add(new DescribeClusterBroker()
                        .setBrokerId(nodeId)
                        .setHost(internalAddress.host())
                        .setPort(internalAddress.port())
                        .setRack(directoryId.toString()));
        return answer;
    }

    /// `answer` with the node's candidacy, in the field for authorized operations, which nobody asks for here either.
    public static DescribeClusterResponseData withCandidacy(DescribeClusterResponseData answer, DynamicQuorum quorum) {
        return answer.setClusterAuthorizedOperations(quorum.candidacy());
    }

    /// What such an answer, or a member's, says.
    public static PeerState read(DescribeClusterResponseData answer) {
        if (answer.errorCode() != 0) return new PeerState.NoResponse();
        if (!answer.clusterId().isEmpty()) return new PeerState.Member(answer.clusterId());
        if (answer.brokers().size() != 1) return new PeerState.NoResponse();
        DescribeClusterBroker node = answer.brokers().iterator().next();
        if (node.rack() == null) return new PeerState.NoResponse();
        return new PeerState.Discovering(
                new BootstrapNode(
                        node.brokerId(), Uuid.fromString(node.rack()), new HostPort(node.host(), node.port())),
                answer.clusterAuthorizedOperations());
    }

    private void round() {
        Map<HostPort, PeerState> answers = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (HostPort address : formation.targets()) {
            asked.add(question.send(address)
                    .thenAccept(answer -> answers.put(address, answer))
                    .exceptionally(silent -> null)
                    .toCompletableFuture());
        }
        var _ = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenRun(() -> lane.execute(() -> decide(answers)));
    }

    private void decide(Map<HostPort, PeerState> answers) {
        Action next;
        try {
            next = formation.next(answers);
        } catch (UnusableDataDirectory refused) {
            done.completeExceptionally(refused);
            return;
        }
        if (next instanceof Action.Wait(List<String> still)) {
            remind(still);
            lane.after(PAUSE_MS, this::round);
        } else {
            done.complete(next);
        }
    }

    private void remind(List<String> still) {
        if (still.equals(missing) && lane.nowMs() < remindAtMs) return;
        missing = still;
        remindAtMs = lane.nowMs() + REMIND_MS;
        LOG.atInfo().addKeyValue("missing", String.join(", ", still)).log("waiting to become part of a cluster");
    }
}
