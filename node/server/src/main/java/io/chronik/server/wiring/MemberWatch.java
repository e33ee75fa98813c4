package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.BootstrapMarker;
import io.chronik.quorum.membership.MemberCall;
import io.chronik.quorum.membership.RollCall;
import io.chronik.quorum.transport.ElectionFloor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a running node from being part of a second cluster (`docs/design/membership.md`). It calls the other members,
/// and stops a node that has bootstrapped a cluster where another cluster expects it. Thread-safe.
final class MemberWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberWatch.class);
    /// How long health reports a call of another cluster.
    private static final long REPORT_MS = 30_000;

    private record Claim(String text, long atMs) {}

    private final NodeResources resources;
    private final NodeConfig config;
    private final MetadataQuorum quorum;
    private final RollCall rollCall;
    private final boolean hasBootstrapped;
    private final AtomicBoolean hasHadPeers = new AtomicBoolean();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile @Nullable Claim claim;

    MemberWatch(NodeResources resources, MetadataQuorum quorum, ElectionFloor floor) {
        this.resources = resources;
        this.config = resources.config();
        this.quorum = quorum;
        this.hasBootstrapped = resources.directory().bootstrapped();
        this.rollCall = new RollCall(
                quorum.identity().quorum(),
                quorum.addresses(),
                resources.peers().network(),
                floor,
                resources.lanes().lane("roll call", resources.peers().clock()));
    }

    /// Calls the `stored` peers until the image has them. Without a controller it may never.
    void start(List<NodeAddress> stored) {
        hasHadPeers.set(!stored.isEmpty());
        rollCall.onMembers(stored.stream()
                .map(peer -> new RollCall.Member(peer, Uuid.ZERO_UUID))
                .toList());
        quorum.image().addListener(delta -> {
            if (!delta.nodes().isEmpty()) onNodes(delta.after());
        });
        resources.calls().onJoined(quorum.files()::mark, this::onCall);
        resources.node().context().health().add(FindingKind.MEMBERSHIP, this::findings);
    }

    private void onNodes(ClusterImage image) {
        String listener = config.listeners().internal().name();
        List<RollCall.Member> others = image.nodes().values().stream()
                .filter(node -> node.id() != config.nodeId())
                .flatMap(
                        node -> NodeAddress.registered(node, listener)
                                .map(address -> new RollCall.Member(address, node.directoryId()))
                                .stream())
                .toList();
        rollCall.onMembers(others);
        if (others.isEmpty()) return;
        hasHadPeers.set(true);
        if (config.cluster().bootstrapsAlone() && hasWarned.compareAndSet(false, true))
            LOG.atWarn()
                    .log(
                            "this node's configuration names no other node, so with an empty data directory it would"
                                    + " bootstrap a second cluster while the others are down; add --join {}"
                                    + " (controller.quorum.bootstrap.servers)",
                            others.getFirst().address().address());
    }

    private void onCall(MemberCall call) {
        if (!call.isForeignTo(quorum.identity(), hasBootstrapped && !hasHadPeers.get())) return;
        boolean isNew = currentClaim().isEmpty();
        String text = "node " + call.caller() + " of cluster " + call.quorum().clusterId() + " expects its node "
                + call.nodeId() + " at this address";
        claim = new Claim(text, resources.peers().clock().nowMs());
        if (isNew) resources.lanes().workers().execute(() -> onClaimed(call, text));
    }

    private void onClaimed(MemberCall call, String text) {
        BootstrapMarker marker = new BootstrapMarker(config.storage().directory());
        long nowMs = System.currentTimeMillis();
        if (mayJoin(config, call) && hasBootstrapped && marker.isDoubtful(nowMs))
            resources.node().fatal().fail("this node belongs to another cluster", marker.onClaimed(text, nowMs));
        else LOG.atWarn().log("another cluster calls this node: {}", text);
    }

    /// False if the operator has said that the node is part of another cluster than the caller's.
    static boolean mayJoin(NodeConfig config, MemberCall call) {
        return config.expectedClusterId().map(call.quorum().clusterId()::equals).orElse(true);
    }

    private Optional<Claim> currentClaim() {
        return Optional.ofNullable(claim)
                .filter(last -> resources.peers().clock().nowMs() - last.atMs < REPORT_MS);
    }

    private List<String> findings() {
        List<String> findings = new ArrayList<>();
        currentClaim()
                .ifPresent(last -> findings.add("Another cluster calls this node: " + last.text
                        + ". If this node has lost its disk, its clients write to a second cluster; see docs/operations/replace.md."
                        + " Otherwise decommission the node in that cluster."));
        for (int node : rollCall.withOtherHistory())
            findings.add(
                    "Node " + node + " has committed metadata that this cluster has forgotten, and stays out to keep"
                            + " its topics. A disk was probably restored from an old snapshot; see docs/operations/replace.md.");
        return findings;
    }

    @Override
    public void close() {
        rollCall.stop();
    }
}
