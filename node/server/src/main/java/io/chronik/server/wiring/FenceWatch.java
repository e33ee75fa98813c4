package io.chronik.server.wiring;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.FenceMarker;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.PeerQuorumQuery;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.PeerClusterQuery;
import io.chronik.quorum.membership.RecoveryFence;
import io.chronik.quorum.startup.RejoinNeeded;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData;

/// Stops a node whose cluster was recovered without it, when it starts and while it runs ([RecoveryFence]).
final class FenceWatch implements AutoCloseable {
    private final NodeResources resources;
    private final AddressBook addresses;
    private final RecoveryFence fence;
    private volatile boolean askedVoters;
    private volatile boolean foundController;

    FenceWatch(NodeResources resources, NodeIdentity identity, AddressBook addresses) {
        this.resources = resources;
        this.addresses = addresses;
        this.fence = new RecoveryFence(
                identity.quorum(),
                new PeerClusterQuery(resources.peers().network()),
                address -> addresses.mayContact(address)
                        && !address.equals(addresses.self().address()));
    }

    /// Runs `staleDiskCheck`, and meanwhile asks the same voters and the configured nodes, so that a silent node delays
    /// the start only once. A voter of another quorum has no say about this disk.
    <T> T askAtStart(Function<StaleDiskCheck.QuorumQuery, T> staleDiskCheck) {
        PeerQuorumQuery query = new PeerQuorumQuery(resources.peers().network());
        CompletableFuture<Void> configured = fence.askAll(configured());
        T result = staleDiskCheck.apply(voter -> ask(voter, query));
        configured.join();
        return result;
    }

    /// Whether a response has shown that the cluster was recovered without this node, or separately from it.
    boolean isExcluded() {
        return fence.superseded().isDone() || fence.rival().isPresent();
    }

    /// Marks the data directory if needed, and returns the failure that ends the start of an excluded node.
    RuntimeException onExcluded() {
        return fence.superseded().isDone()
                ? onSuperseded(fence.superseded().join())
                : new UnusableDataDirectory(rivalry(fence.rival().orElseThrow()));
    }

    private CompletionStage<DescribeQuorumResponseData> ask(HostPort voter, PeerQuorumQuery query) {
        askedVoters = true;
        return fence.ask(voter)
                .thenCompose(isOwn ->
                        isOwn ? query.send(voter) : CompletableFuture.completedStage(new DescribeQuorumResponseData()))
                .thenApply(response -> {
                    if (StaleDiskCheck.isFromLeader(response)) foundController = true;
                    return response;
                });
    }

    /// Whether [#askAtStart] asked other voters, and none of them was the controller.
    boolean foundClusterDown() {
        return askedVoters && !foundController;
    }

    /// From now on asks the nodes that are new or missing. Fails [NodeResources#fenced] when this node must stop.
    void watch(MetadataQuorum quorum, String listener) {
        fence.watch(
                resources.lanes().lane("recovery fence"),
                () -> registered(quorum, listener, _ -> true),
                () -> missing(quorum, listener));
        var _ = fence.superseded()
                .thenAcceptAsync(
                        sighting -> resources.fenced().completeExceptionally(onSuperseded(sighting)),
                        resources.lanes().workers());
    }

    private Collection<HostPort> missing(MetadataQuorum quorum, String listener) {
        boolean isAlone = quorum.missingController().isPresent();
        Set<HostPort> missing = new LinkedHashSet<>(registered(quorum, listener, node -> isAlone || node.fenced()));
        if (isAlone) {
            missing.addAll(configured());
            missing.addAll(quorum.contacted());
        }
        return missing;
    }

    private List<HostPort> registered(MetadataQuorum quorum, String listener, Predicate<NodeImage> wanted) {
        return quorum.image().current().nodes().values().stream()
                .filter(wanted)
                .flatMap(node -> NodeAddress.registered(node, listener).flatMap(addresses::route).stream())
                .toList();
    }

    private List<HostPort> configured() {
        ClusterConfig cluster = resources.config().cluster();
        Map<Integer, HostPort> listed = new TreeMap<>(cluster.initialVoters());
        listed.remove(resources.config().nodeId());
        return Stream.concat(listed.values().stream(), cluster.members().stream())
                .toList();
    }

    /// A node that joined the dead cluster with an empty disk has nothing that could be merged, so it may follow.
    private RuntimeException onSuperseded(RecoveryFence.Sighting sighting) {
        MetadataDirectory directory = resources.directory();
        boolean isEmpty = !directory.wasVoter()
                && directory.registeredEpoch() < 0
                && resources.store().stored().isEmpty();
        if (isEmpty) return new RejoinNeeded(() -> directory.reset(sighting.quorum()));
        return FenceMarker.write(resources.config().storage().directory(), sighting.address());
    }

    private static String rivalry(RecoveryFence.Sighting rival) {
        return "this node and the node at " + rival.address() + " were recovered separately, so they are two clusters"
                + " with one id; keep one, and start the other node with an empty data directory";
    }

    @Override
    public void close() {
        fence.stop();
    }
}
