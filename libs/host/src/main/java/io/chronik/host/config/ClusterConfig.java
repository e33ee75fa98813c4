package io.chronik.host.config;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How the node takes part in a cluster.
///
/// @param initialVoters the nodes that bootstrap a new cluster, by id, with their internal addresses (`--cluster`).
///     Empty, or only this node, if it bootstraps alone or joins
/// @param members the internal addresses of other nodes, whose cluster a new node joins (`--join`)
/// @param dynamicQuorum whether this node may bootstrap a cluster with `members` if they have none
public record ClusterConfig(
        Map<Integer, HostPort> initialVoters,
        List<HostPort> members,
        DynamicQuorum dynamicQuorum,
        long heartbeatMs,
        long sessionTimeoutMs,
        boolean controlledShutdown,
        boolean sentinel,
        Quorum quorum,
        Replication replication) {
    /// Each fetch costs a round trip and an fsync, which bound the rate at which one partition is copied.
    private static final int CATCH_UP_FETCH_BYTES = 4 << 20;

    public ClusterConfig {
        initialVoters = Collections.unmodifiableSortedMap(new TreeMap<>(initialVoters));
        members = List.copyOf(members);
    }

    /// The metadata quorum: Kafka's `controller.quorum.*`, and how long its leader holds a fetch.
    public record Quorum(
            int appendLingerMs,
            int electionTimeoutMs,
            int electionBackoffMaxMs,
            int fetchTimeoutMs,
            int fetchWaitMs,
            int fetchMaxBytes,
            int fetchSnapshotMaxBytes,
            int requestTimeoutMs,
            int retryBackoffMs) {}

    /// How followers fetch, and when they leave the ISR. With `rackAware`, consumers may fetch from a replica in
    /// their rack.
    public record Replication(
            long lagTimeMaxMs,
            int fetchMaxBytes,
            int catchUpFetchMaxBytes,
            int fetchResponseMaxBytes,
            int fetchWaitMaxMs,
            long fetchBackoffMs,
            boolean rackAware) {}

    /// Whether this node, with a new data directory, bootstraps a cluster without contacting any other node.
    public boolean bootstrapsAlone() {
        return initialVoters.size() <= 1 && members.isEmpty();
    }

    public static ClusterConfig of(
            NodeSettings settings,
            Map<Integer, HostPort> initialVoters,
            List<HostPort> members,
            DynamicQuorum dynamicQuorum) {
        return new ClusterConfig(
                initialVoters,
                members,
                dynamicQuorum,
                settings.number("broker.heartbeat.interval.ms"),
                settings.number("broker.session.timeout.ms"),
                settings.flag("controlled.shutdown.enable"),
                settings.flag("chronik.sentinel.enable"),
                quorum(settings),
                replication(settings));
    }

    private static Quorum quorum(NodeSettings settings) {
        return new Quorum(
                settings.number("controller.quorum.append.linger.ms"),
                settings.number("controller.quorum.election.timeout.ms"),
                settings.number("controller.quorum.election.backoff.max.ms"),
                settings.number("controller.quorum.fetch.timeout.ms"),
                settings.number("chronik.metadata.fetch.wait.ms"),
                settings.number("controller.quorum.fetch.max.bytes"),
                settings.number("controller.quorum.fetch.snapshot.max.bytes"),
                settings.number("controller.quorum.request.timeout.ms"),
                settings.number("controller.quorum.retry.backoff.ms"));
    }

    private static Replication replication(NodeSettings settings) {
        int fetchMaxBytes = settings.number("replica.fetch.max.bytes");
        return new Replication(
                settings.longNumber("replica.lag.time.max.ms"),
                fetchMaxBytes,
                settings.isSet("replica.fetch.max.bytes") ? fetchMaxBytes : CATCH_UP_FETCH_BYTES,
                settings.number("replica.fetch.response.max.bytes"),
                settings.number("replica.fetch.wait.max.ms"),
                settings.number("replica.fetch.backoff.ms"),
                !settings.text("replica.selector.class").orElse("").endsWith("LeaderSelector"));
    }
}
