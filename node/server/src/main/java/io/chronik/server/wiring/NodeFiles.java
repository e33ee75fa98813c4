package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.host.lane.Interruptible;
import io.chronik.quorum.address.NodeAddress;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the files of a running node that belong to no partition, and repairs them from memory. Thread-safe.
final class NodeFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFiles.class);
    private static final long INTERVAL_MS = 10_000;
    /// Larger metadata is read less often.
    private static final long BYTES_PER_INTERVAL = 256 << 10;

    private final NodeResources resources;
    private final MetadataQuorum quorum;
    /// A check can wait for the Raft thread, which waits for space on a full disk. That must not hold up retention.
    private final ThreadPoolExecutor checks = new ThreadPoolExecutor(
            0,
            1,
            100,
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(3),
            Thread.ofPlatform().name("chronik-node-files").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private long readAheadBytes;

    NodeFiles(NodeResources resources, MetadataQuorum quorum) {
        this.resources = resources;
        this.quorum = quorum;
    }

    /// Call it once the node has caught up with the metadata.
    void start() {
        resources.lifecycle().onStop(this);
        resources.node().context().health().add(FindingKind.DAMAGE, this::findings);
        checks.execute(resources.directory().ballast()::adjust);
        resources.lanes().every(INTERVAL_MS, () -> checks.execute(this::onInterval));
        quorum.controller().addListener(delta -> {
            if (!delta.nodes().isEmpty()) checks.execute(this::storePeers);
        });
    }

    /// Reads all of them, and returns the size of the metadata. Blocks on the disk.
    private long verify() {
        resources.directory().verifyProperties();
        resources.node().tls().ofCluster().verifyFiles();
        storePeers();
        return quorum.files().verify();
    }

    private void onInterval() {
        resources.directory().ballast().adjust();
        readAheadBytes -= BYTES_PER_INTERVAL;
        try {
            if (readAheadBytes <= 0 && !checks.isShutdown()) readAheadBytes = verify();
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).log("could not check the metadata files; will retry");
        }
    }

    private void storePeers() {
        String listener = resources.config().listeners().internal().name();
        List<NodeAddress> peers = quorum.image().current().nodes().values().stream()
                .filter(node -> node.id() != resources.config().nodeId())
                .flatMap(node -> NodeAddress.registered(node, listener).stream())
                .sorted(Comparator.comparingInt(NodeAddress::nodeId))
                .toList();
        try {
            resources.directory().knownPeers().update(peers);
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.toString())
                    .log("could not store the addresses of the other nodes; will retry");
        }
    }

    private List<String> findings() {
        return quorum.files().isDamaged()
                ? List.of("The metadata log of node " + resources.config().nodeId()
                        + " is damaged, and is being written again. Check the node's disk.")
                : List.of();
    }

    @Override
    public void close() {
        checks.shutdown();
        Interruptible.await(() -> checks.awaitTermination(2, TimeUnit.SECONDS));
    }
}
