package io.chronik.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NodeClient;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The client holds the prefix `web-`, and may restore.
@Tag("slow")
class TeamNamesTest {
    private static final String TABLE = "chronik.iceberg.table.name";

    private final LocalNode node;

    TeamNamesTest(@TempDir Path directory) {
        node = new LocalNode(
                directory.resolve("data"),
                "chronik.storage.url=file://" + directory.resolve("store"),
                "chronik.backup.enable=true",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        allow("User:ANONYMOUS", AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster");
        allow("User:ANONYMOUS", AclOperation.ALL, ResourceType.CLUSTER, "subject:web-");
        allow("User:ANONYMOUS", AclOperation.ALL, ResourceType.TOPIC, "web-");
        TestCluster.eventually(() -> node.createTopic("web-a", Map.of(TABLE, "web-table")));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void noRequestTakesTheTableOfAnotherTeam() {
        for (String command :
                List.of("create web-b", "alter web-a", "restore web-b", "restore web-a --backup --as web-b")) {
            assertThat(node.run(("topic " + command + " -c " + TABLE + "=hr-bonus").split(" "))
                            .err())
                    .as(command)
                    .contains(TABLE + " needs");
        }
        assertThat(replaceConfigs(" hr-bonus ")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(replaceConfigs("web-other")).isEqualTo(Errors.NONE);
    }

    @Test
    void aTopicKeepsTheTableThatItHas() {
        node.commit(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.TOPIC, "web-a"),
                new TreeMap<>(Map.of(TABLE, "lake")),
                List.of()));

        assertThat(replaceConfigs("lake")).isEqualTo(Errors.NONE);
    }

    @Test
    void anAliasNeedsReadOnItsTarget() {
        RegistryRequest put = RegistryRequest.of("PUT", "config", "web-a-value");
        try (RegistryConnection registry = new RegistryConnection(node.properties(Map.of()))) {
            TestCluster.eventually(() -> assertThat(
                            registry.send(put.withBody("{\"alias\":\"web-b\"}")).status())
                    .isEqualTo(200));
            assertThat(registry.send(put.withBody("{\"alias\":\"hr-b\"}")).status())
                    .isEqualTo(403);
        }
    }

    @Test
    void aRestoreUnderANameWithMoreReadersNamesThem() {
        // Given
        allow("Group:all", AclOperation.READ, ResourceType.TOPIC, "web-public");
        node.output("backup now");
        String restore = "topic restore web-a --to-time " + LocalNode.between() + " --as ";
        String problem = "let Group:all read web-public but not web-a";
        // When, Then
        assertThat(node.output(restore + "web-public --dry-run")).contains(problem);
        assertThat(node.output(restore + "web-public")).contains(problem);
        assertThat(node.output(restore + "web-b")).doesNotContain("ACLs");
        allow("User:late", AclOperation.READ, ResourceType.TOPIC, "web-");
        assertThat(node.output(restore + "web-c")).contains("let User:late read web-c, but those in the backup");
    }

    private Errors replaceConfigs(String table) {
        var config = new AlterConfigsRequest.Config(List.of(new AlterConfigsRequest.ConfigEntry(TABLE, table)));
        var request = new AlterConfigsRequest.Builder(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "web-a"), config), false);
        Node target = AdminResults.await(node.admin.describeCluster().controller());
        try (NodeClient client = new NodeClient(node.properties(Map.of()))) {
            return Errors.forCode(client.send(target, request, AlterConfigsResponse.class)
                    .data()
                    .responses()
                    .getFirst()
                    .errorCode());
        }
    }

    private void allow(String principal, AclOperation operation, ResourceType type, String prefix) {
        node.commit(new SecurityCommand.AddAcls(List.of(new AclBinding(
                new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)))));
    }
}
