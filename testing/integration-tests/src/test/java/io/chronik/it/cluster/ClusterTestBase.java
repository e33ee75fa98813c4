package io.chronik.it.cluster;

import io.chronik.it.cluster.network.ClusterNetwork;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Three nodes on loopback, healthy when a test begins.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClusterTestBase {
    private static final int NODES = 3;

    private @Nullable ClusterProcess running;

    @SuppressWarnings("NullAway.Init")
    protected ClusterProcess cluster;

    @RegisterExtension
    final AfterEachCallback afterEach = context -> {
        boolean asFounded = running != null && running.ids().size() == NODES;
        if (!isShared() || !asFounded || context.getExecutionException().isPresent()) stopCluster();
    };

    @BeforeEach
    final void startCluster() {
        ClusterProcess last = running;
        cluster = last != null
                ? last
                : ClusterProcess.of(NODES, TempDirs.create("chronik-it-cluster"), network(), this::setUp);
        running = cluster;
        cluster.start();
        cluster.awaitHealthy(NODES);
    }

    @AfterAll
    final void stopCluster() {
        ClusterProcess last = running;
        if (last == null) return;
        running = null;
        last.close();
        last.delete();
    }

    /// Whether the next test gets the cluster of this one, unless that has failed or added a node: for tests that ask
    /// only about topics of their own, and not what a node has logged.
    protected boolean isShared() {
        return false;
    }

    /// What lies between the nodes.
    protected ClusterNetwork network() {
        return new LoopbackNetwork();
    }

    /// Settings of every node.
    protected void setUp(NodeProcess node) {}
}
