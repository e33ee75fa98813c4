package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/// What health says about the nodes' membership. It leaves out what times out, or the user may not see.
public final class MembershipHealth {
    private static final int TIMEOUT_MS = 2_000;

    private MembershipHealth() {}

    /// The active voters that cannot vote.
    static List<String> warnings(Admin admin, ClusterNodes members) {
        if (members.nodes().size() < 2) return List.of();
        try {
            var described = admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS));
            return Quorum.of(AdminResults.await(described.quorumInfo())).warnings(ReplicaCounts.ids(members.active()));
        } catch (Failure unavailable) {
            return List.of();
        }
    }

    /// The nodes of a cluster whose configuration is still that of a single node.
    public static List<String> notes(Admin admin, ClusterNodes members) {
        if (members.nodes().size() < 2) return List.of();
        List<ConfigResource> nodes = members.active().stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        return admin
                .describeConfigs(nodes, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
                .values()
                .entrySet()
                .stream()
                .filter(node -> namesNoOtherNode(node.getValue()))
                .map(node -> "The configuration of node " + node.getKey().name() + " names no other node. If it starts"
                        + " with an empty data directory while the others are down, it bootstraps a second cluster. Add"
                        + " --join with their internal addresses (controller.quorum.bootstrap.servers).")
                .sorted()
                .toList();
    }

    private static boolean namesNoOtherNode(KafkaFuture<Config> described) {
        try {
            Config config = AdminResults.await(described);
            boolean isChronik = config.get("chronik.metadata.voters") != null;
            return isChronik
                    && value(config, "controller.quorum.bootstrap.servers").isBlank()
                    && !value(config, "controller.quorum.voters").contains(",")
                    && !value(config, "chronik.initial.controllers").contains(",");
        } catch (Failure unavailable) {
            return false;
        }
    }

    private static String value(Config config, String name) {
        return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).orElse("");
    }
}
