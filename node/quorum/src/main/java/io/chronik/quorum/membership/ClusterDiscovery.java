package io.chronik.quorum.membership;

import io.chronik.base.Lane;
import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.HostPort;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.StaticBootstrap.Action;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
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

/// Runs on a node with an empty data directory. It polls the configured nodes until it finds a cluster to join, or
/// its [Policy] lets it bootstrap one.
///
/// Every node responds to these queries from the moment its internal listener is bound; see [#response].
public final class ClusterDiscovery {
    static final long PAUSE_MS = 100;

    /// A waiting node logs what it waits for at this interval, and whenever that changes.
    static final long REMIND_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);

    /// Queries the node at an address, with a timeout of a second. A failure counts as no response.
    public interface Query {
        CompletionStage<PeerState> send(HostPort address);
    }

    /// Decides from the responses whether to join, bootstrap or wait.
    public interface Policy {
        /// The addresses to query.
        List<HostPort> targets();

        /// An address that is missing from `states` has not responded.
        ///
        /// @throws UnusableDataDirectory if the nodes belong to different clusters
        Action next(Map<HostPort, PeerState> states);
    }

    private final Policy policy;
    private final Query query;
    private final Lane lane;
    private final CompletableFuture<Action> done = new CompletableFuture<>();
    /// Written on the lane.
    private volatile List<String> missing = List.of();

    private long remindAtMs;

    public ClusterDiscovery(Policy policy, Query query, Lane lane) {
        this.policy = policy;
        this.query = query;
        this.lane = lane;
    }

    /// The policy for a node's configuration.
    public static Policy policy(int nodeId, Uuid directoryId, ClusterConfig cluster) {
        return cluster.initialVoters().isEmpty()
                ? new DynamicBootstrap(nodeId, directoryId, cluster.dynamicQuorum(), cluster.members())
                : new StaticBootstrap(nodeId, new TreeMap<>(cluster.initialVoters()), cluster.members());
    }

    /// [Action.Found] or [Action.Join]; fails with [UnusableDataDirectory].
    public CompletableFuture<Action> start() {
        lane.execute(this::poll);
        return done;
    }

    /// What the node is waiting for, for the operator. Thread-safe.
    public List<String> missing() {
        return missing;
    }

    /// Initializes the new data directory as `next` says, and returns the node's identity.
    ///
    /// @param wantedClusterId the configured cluster id: the id of a new cluster, or the one that an existing
    ///     cluster must have
    /// @throws UnusableDataDirectory if the existing cluster has another id
    public static NodeIdentity settle(
            Action next, int nodeId, Optional<String> wantedClusterId, MetadataDirectory directory, RaftSettings raft) {
        return switch (next) {
            case Action.Bootstrap(List<BootstrapNode> others) ->
                directory.bootstrap(
                        nodeId,
                        wantedClusterId.orElseGet(() -> Uuid.randomUuid().toString()),
                        raft,
                        others);
            case Action.Join(String quorumId) -> {
                String clusterId = QuorumId.parse(quorumId).clusterId();
                if (!wantedClusterId.orElse(clusterId).equals(clusterId)) {
                    throw new UnusableDataDirectory("the nodes named by --cluster or --join belong to cluster "
                            + clusterId + ", not to cluster " + wantedClusterId.get());
                }
                yield directory.join(nodeId, quorumId);
            }
            case Action.Wait(List<String> missing) -> throw new IllegalArgumentException("still missing " + missing);
        };
    }

    /// The response of a node that has not joined the quorum yet: its cluster id, if any, and its identity. It must
    /// not be sent before the node has read its disk, or another node could bootstrap a second cluster. The
    /// protocol has no field for the directory id, so the otherwise unused rack field carries it.
    public static DescribeClusterResponseData response(
            Optional<String> clusterId, int nodeId, Uuid directoryId, HostPort internalAddress) {
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(clusterId.orElse(""))
                .setControllerId(MetadataLog.Leader.NONE);
        response.brokers()
                .add(new DescribeClusterBroker()
                        .setBrokerId(nodeId)
                        .setHost(internalAddress.host())
                        .setPort(internalAddress.port())
                        .setRack(directoryId.toString()));
        return response;
    }

    /// Adds the node's candidacy, in the otherwise unused field for authorized operations.
    public static DescribeClusterResponseData withCandidacy(
            DescribeClusterResponseData response, DynamicQuorum quorum) {
        return response.setClusterAuthorizedOperations(quorum.candidacy());
    }

    /// Parses such a response, or that of a running member.
    public static PeerState read(DescribeClusterResponseData response) {
        if (response.errorCode() != 0) return new PeerState.NoResponse();
        if (!response.clusterId().isEmpty()) return new PeerState.Member(response.clusterId());
        if (response.brokers().size() != 1) return new PeerState.NoResponse();
        DescribeClusterBroker node = response.brokers().iterator().next();
        if (node.rack() == null) return new PeerState.NoResponse();
        return new PeerState.Discovering(
                new BootstrapNode(
                        node.brokerId(), Uuid.fromString(node.rack()), new HostPort(node.host(), node.port())),
                response.clusterAuthorizedOperations());
    }

    private void poll() {
        Map<HostPort, PeerState> states = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (HostPort address : policy.targets()) {
            asked.add(query.send(address)
                    .thenAccept(response -> states.put(address, response))
                    .exceptionally(silent -> null)
                    .toCompletableFuture());
        }
        var _ = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenRun(() -> lane.execute(() -> decide(states)));
    }

    private void decide(Map<HostPort, PeerState> states) {
        Action next;
        try {
            next = policy.next(states);
        } catch (UnusableDataDirectory unusable) {
            done.completeExceptionally(unusable);
            return;
        }
        if (next instanceof Action.Wait(List<String> still)) {
            remind(still);
            lane.after(PAUSE_MS, this::poll);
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
