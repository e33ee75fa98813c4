package io.chronik.it.limits;

import static io.chronik.it.limits.LimitedNode.assertOk;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.NodeWarnings;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every limit is wired up, with settings so low that each is reached at once. `testing/integration-tests/limits.sh`
/// does the same with the default settings.
@Tag("node")
class MemoryLimitsTest {
    private static final Map<Flood, Double> PERCENT = new EnumMap<>(Map.of(
            Flood.TOPICS,
            0.1,
            Flood.CONFIGS,
            0.02,
            Flood.ACLS,
            0.1,
            Flood.USERS,
            0.05,
            Flood.TOKENS,
            0.005,
            Flood.GROUPS,
            0.05,
            Flood.TRANSACTIONAL_IDS,
            0.005,
            Flood.PRODUCERS,
            0.03,
            Flood.FETCH_SESSIONS,
            0.05));
    /// Their responses have no field for a message.
    private static final Set<Flood> ONLY_LOGGED =
            EnumSet.of(Flood.TOKENS, Flood.GROUPS, Flood.TRANSACTIONAL_IDS, Flood.FETCH_SESSIONS);

    @Test
    void everyKindIsRejectedAtItsLimitAndTheNodeServesAndRestarts() {
        NodeProcess process = Nodes.quick(NodeProcess.in(TempDirs.create("chronik-it-limits")));
        PERCENT.forEach((flood, percent) -> process.set(setting(flood), percent.toString()));
        try (LimitedNode node = new LimitedNode(process)) {
            node.start();
            PERCENT.keySet().forEach(flood -> assertRejected(node, flood));
            assertThat(Flood.QUOTAS.run(node.creator(), 0).rejection().message())
                    .contains(setting(Flood.QUOTAS));
            assertThat(autoCreate(node.creator(), "automatic")).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(warnings(node)).anyMatch(warning -> warning.contains(setting(Flood.TOPICS)));
            Map<String, Long> metrics = node.metrics();
            for (Flood flood : PERCENT.keySet()) {
                assertThat(metrics.get(LimitedNode.series("used_bytes", flood.kind())))
                        .isPositive();
                assertThat(metrics.get(LimitedNode.series("rejections_total", flood.kind())))
                        .isPositive();
            }
            node.assertServes();

            node.restart();

            node.assertServes();
            // About 100 fit. Requests in flight reserve memory, so the first flood may have left room for a few.
            assertThat(Flood.GROUPS.run(node.creator(), 1_000).created()).isLessThan(50);
            assertOk(List.of(node.creator().setConfig(ConfigResource.Type.BROKER, "", setting(Flood.GROUPS), "10")));
            assertOk(node.creator().offsets(List.of("one-more"), 1, ""));
            for (int i = 0; i < 2; i++) assertOk(List.of(node.creator().deleteTopic(Flood.TOPICS.name(i))));
            assertThat(autoCreate(node.creator(), "automatic")).isEqualTo(Errors.NONE);
        }
    }

    private static void assertRejected(LimitedNode node, Flood flood) {
        Flood.Outcome outcome = flood.run(node.creator(), 0);
        assertThat(outcome.created()).as("%s", flood).isPositive();
        assertThat(outcome.rejection().error()).as("%s", flood).isEqualTo(Errors.POLICY_VIOLATION);
        if (!ONLY_LOGGED.contains(flood))
            assertThat(outcome.rejection().message()).contains(setting(flood));
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .until(() -> node.process().logLines().stream()
                        .anyMatch(line -> line.contains(setting(flood) + "=") && line.contains("rejected")));
    }

    private static Errors autoCreate(Creator creator, String topic) {
        var request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
        return Errors.forCode(creator.wire()
                .call(ApiKeys.METADATA, 12, request, MetadataResponseData.class)
                .topics()
                .find(topic)
                .errorCode());
    }

    private static List<String> warnings(LimitedNode node) {
        String jaas = "org.apache.kafka.common.security.plain.PlainLoginModule required username=admin password=\""
                + LimitedNode.PASSWORD + "\";";
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                node.process().bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                jaas))) {
            ClusterNodes members = ClusterNodes.of(admin);
            return Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .until(() -> NodeWarnings.of(admin, members), warnings -> !warnings.isEmpty());
        }
    }

    private static String setting(Flood flood) {
        return "chronik.memory." + flood.kind() + ".percent";
    }
}
