package io.chronik.junit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A hold on a cluster. Leases with equal keys share one cluster, which closes with the last of them. Thread-safe.
final class ClusterLease implements AutoCloseable {
    private static final List<ClusterLease> OPEN = new ArrayList<>();

    /// A later class with the same settings gets the same address, so that an application that outlives its test
    /// class stays connected. The latest is first.
    private static final Deque<EmbeddedCluster> IDLE = new ArrayDeque<>();

    private final Object key;
    private final EmbeddedCluster cluster;
    private final boolean isPooled;

    private ClusterLease(Object key, EmbeddedCluster cluster, boolean isPooled) {
        this.key = key;
        this.cluster = cluster;
        this.isPooled = isPooled;
    }

    static ClusterLease of(Object key, Supplier<ClusterSpec> spec) {
        return open(key, false, () -> new EmbeddedCluster(spec.get()));
    }

    /// Takes an idle cluster if there is one, and leaves it idle instead of closing it.
    static ClusterLease pooled(Object key, ClusterSpec spec) {
        return open(key, !spec.mayHaveFixedPorts(), () -> {
            for (EmbeddedCluster idle : IDLE) {
                if (idle.isUsable() && idle.spec().settings().equals(spec.settings())) {
                    IDLE.remove(idle);
                    idle.reuseFor(spec);
                    return idle;
                }
            }
            return new EmbeddedCluster(spec);
        });
    }

    static synchronized Optional<EmbeddedCluster> find(Object key) {
        return OPEN.stream()
                .filter(lease -> lease.key.equals(key))
                .map(lease -> lease.cluster)
                .findFirst();
    }

    private static synchronized ClusterLease open(Object key, boolean isPooled, Supplier<EmbeddedCluster> otherwise) {
        ClusterLease lease = new ClusterLease(key, find(key).orElseGet(otherwise), isPooled);
        OPEN.add(lease);
        return lease;
    }

    EmbeddedCluster cluster() {
        return cluster;
    }

    @Override
    public void close() {
        synchronized (ClusterLease.class) {
            if (!OPEN.remove(this) || find(key).isPresent()) return;
            if (isPooled && cluster.isUsable()) IDLE.push(cluster);
            else cluster.close();
        }
    }
}
