package io.chronik.server.wiring;

import io.chronik.server.quorum.address.NodeAddress;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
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
    private long readAheadBytes;
    private boolean isClosed;

    NodeFiles(NodeResources resources, MetadataQuorum quorum) {
        this.resources = resources;
        this.quorum = quorum;
    }

    /// Call it once the node has caught up with the metadata.
    void start() {
        resources.lifecycle().onStop(this);
        resources.node().context().health().add(this::findings);
        resources.lanes().every(INTERVAL_MS, this::onInterval);
        quorum.controller().addListener(delta -> {
            if (!delta.nodes().isEmpty()) resources.lanes().workers().execute(this::storePeers);
        });
    }

    /// Reads all of them, and returns the size of the metadata. Blocks on the disk.
    synchronized long verify() {
        if (isClosed) return 0;
        resources.directory().verifyProperties();
        resources.node().tls().ofCluster().verifyFiles();
        storePeers();
        return quorum.files().verify();
    }

    private synchronized void onInterval() {
        readAheadBytes -= BYTES_PER_INTERVAL;
        if (readAheadBytes <= 0) readAheadBytes = verify();
    }

    private synchronized void storePeers() {
        if (isClosed) return;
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
    public synchronized void close() {
        isClosed = true;
    }
}
