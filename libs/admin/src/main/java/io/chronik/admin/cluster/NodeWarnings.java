package io.chronik.admin.cluster;

import static java.util.Objects.requireNonNull;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// The warnings that Chronik's nodes report in read-only settings: memory limits that are nearly reached, and the
/// health findings of features.
public final class NodeWarnings {
    private static final String MEMORY_WARNINGS = "chronik.memory.warnings";
    private static final String FINDINGS = "chronik.health.findings";
    private static final int TIMEOUT_MS = 2_000;

    private NodeWarnings() {}

    /// The distinct warnings of all active nodes, and about their votes. Skips a node that is not Chronik, times
    /// out, or denies DESCRIBE_CONFIGS.
    public static List<String> of(Admin admin, ClusterNodes members) {
        List<ConfigResource> nodes = members.active().stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        var configs = admin.describeConfigs(nodes, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
                .values();
        return Stream.concat(
                        MembershipHealth.warnings(admin, members).stream(),
                        nodes.stream().flatMap(node -> warnings(node.name(), requireNonNull(configs.get(node)))))
                .distinct()
                .toList();
    }

    private static Stream<String> warnings(String nodeId, KafkaFuture<Config> described) {
        try {
            Config config = AdminResults.await(described);
            return Stream.concat(
                    lines(config.get(MEMORY_WARNINGS)),
                    lines(config.get(FINDINGS)).map(finding -> "node " + nodeId + ": " + finding));
        } catch (Failure unavailable) {
            return Stream.empty();
        }
    }

    private static Stream<String> lines(@Nullable ConfigEntry entry) {
        return entry == null || entry.value() == null
                ? Stream.empty()
                : entry.value().lines();
    }
}
