package io.chronik.it.node;

import io.chronik.server.TestCluster;

/// The nodes of a cluster in the test's JVM, as clients see them. They need no package, and so suit `./check`.
public record LocalNodes(TestCluster cluster) implements Node {
    @Override
    public int port() {
        return cluster.port(1);
    }

    @Override
    public boolean isChronik() {
        return true;
    }
}
