package io.chronik.host.config.validation;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import java.nio.file.Files;
import java.util.List;

/// Checks a configuration that was written for ZooKeeper. Its brokers do not find each other here, so each would
/// bootstrap a cluster of its own.
public final class ZooKeeperConfigValidator {
    public static final String CONNECT = "zookeeper.connect";

    private static final String FIX = "for a cluster of several nodes, give each a controller listener and the same"
            + " controller.quorum.voters";
    private static final List<String> REPLICA_COUNTS = List.of(
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor");

    private ZooKeeperConfigValidator() {}

    /// Checks a configuration that names a ZooKeeper. A node that already has data keeps starting.
    public static void check(
            NodeSettings settings,
            ClusterConfig cluster,
            NodeConfig.Storage storage,
            List<String> problems,
            List<String> notices) {
        if (!cluster.bootstrapsAlone()) return;
        notices.add("This node does not find other brokers through " + CONNECT
                + ", and starts as a cluster of its own; " + FIX);
        if (Files.exists(storage.directory().resolve("node.properties"))) return;
        for (String count : REPLICA_COUNTS) {
            if (settings.number(count) <= 1) continue;
            problems.add(count + " is " + settings.number(count) + ", but Chronik does not find other nodes through "
                    + CONNECT + "; " + FIX + ". For a single node, remove " + CONNECT);
            return;
        }
    }
}
