package io.chronik.server.wiring;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.server.sentinel.SentinelProcess;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Starts the load monitor, which extends failure timeouts on an overloaded machine, and the sentinel, a watchdog
/// process that closes client connections when this node stalls. A single node has no peer to wait for and nowhere
/// to send its clients, so both start only once the cluster has a second node.
public final class StallProtection {
    /// How long the start waits for the sentinel's JVM. The node serves clients either way.
    private static final long SENTINEL_START_MS = 2_000;

    private final NodeResources resources;
    private final SentinelProcess sentinel;

    private StallProtection(NodeResources resources, SentinelProcess sentinel) {
        this.resources = resources;
        this.sentinel = sentinel;
    }

    /// Call this before the node joins its cluster, so that the sentinel's JVM starts meanwhile.
    public static StallProtection start(NodeResources resources) {
        NodeConfig config = resources.config();
        LoadAwareClock sessions = resources.peers().clocks().sessions();
        resources.metrics().timeoutFactor(sessions::factor);
        List<Integer> clientPorts = List.copyOf(resources.node().ports().values());
        SentinelProcess sentinel = resources
                .lifecycle()
                .onStop(new SentinelProcess(
                        config.cluster().sessionTimeoutMs(),
                        sessions::factor,
                        clientPorts,
                        resources.metrics().sentinel()));
        StallProtection protection = new StallProtection(resources, sentinel);
        if (!config.cluster().bootstrapsAlone()) protection.onPeers();
        return protection;
    }

    /// See [SentinelProcess#mayHaveClosedConnections].
    public boolean mayHaveClosedConnections() {
        return sentinel.mayHaveClosedConnections();
    }

    void countAsStalled(BooleanSupplier stuck) {
        sentinel.countAsStalled(stuck);
    }

    public void onServing(MetadataQuorum quorum) throws InterruptedException {
        sentinel.onListening();
        quorum.image().addListener(delta -> {
            if (delta.after().nodes().size() > 1) onPeers();
        });
        sentinel.awaitWatched(SENTINEL_START_MS);
    }

    private void onPeers() {
        resources.peers().load().start();
        if (resources.config().cluster().sentinel()) sentinel.start();
    }
}
