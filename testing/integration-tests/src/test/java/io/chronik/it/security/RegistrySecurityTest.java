package io.chronik.it.security;

import static io.chronik.it.cluster.ClusterProcess.await;
import static io.chronik.it.registry.RegistryHttp.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.it.node.Clients;
import io.chronik.it.registry.RegistryHttp;
import io.chronik.schemas.protocol.RegistryRequest;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The schema registry of a node with SASL and ACLs. `alice` may read and write the subjects that start with `shop-`,
/// and do everything with all topics.
@Tag("node")
class RegistrySecurityTest {
    @SuppressWarnings("NullAway.Init")
    private static SaslNode node;

    private static int payrollId;

    private final RegistryHttp alice = as("alice", "alice-secret");

    @BeforeAll
    static void start() throws IOException {
        node = new SaslNode(
                0,
                process -> process.set(
                                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:admin"));
        ResourcePattern shop = new ResourcePattern(ResourceType.CLUSTER, "subject:shop-", PatternType.PREFIXED);
        ResourcePattern topics = new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL);
        try (Admin admin = Clients.admin(node, SaslNode.plain("admin", "admin-secret"))) {
            Clients.get(admin.createAcls(List.of(
                            allow(topics, AclOperation.ALL),
                            allow(shop, AclOperation.READ),
                            allow(shop, AclOperation.WRITE)))
                    .all());
        }
        payrollId = as("admin", "admin-secret").idOf("payroll", schema(1));
        await("the ACLs")
                .until(() -> as("alice", "alice-secret")
                                .register("shop-orders", schema(2))
                                .status()
                        == 200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void requestsWithoutValidCredentialsGet401() {
        assertThat(List.of(anonymous(), as("alice", "wrong-secret"), bearer(new Tokens().of("alice", 600))))
                .allSatisfy(client ->
                        assertThat(client.get("/subjects").errorCode()).isEqualTo(401));
    }

    @Test
    void passwordsDelegationTokensAndOAuthTokensNameTheSameUser() {
        DelegationToken token;
        try (Admin admin = Clients.admin(node, SaslNode.plain("alice", "alice-secret"))) {
            token = Clients.get(admin.createDelegationToken().delegationToken());
        }

        assertThat(List.of(
                        alice,
                        as(token.tokenInfo().tokenId(), token.hmacAsBase64String()),
                        bearer(node.tokens().of("alice", 600))))
                .allSatisfy(client -> assertThat(client.get("/subjects").ok()).hasToString("[\"shop-orders\"]"));
    }

    @Test
    void aclsLimitAUserToHerSubjectsAndTheAuditLogHasChangesAndDenials() {
        assertThat(List.of(
                        alice.register("payroll", schema(3)),
                        alice.get("/schemas/ids/" + payrollId),
                        alice.send("DELETE", "/subjects/shop-orders", ""),
                        alice.send("PUT", "/config", "{\"compatibility\":\"NONE\"}")))
                .allSatisfy(
                        reply -> assertThat(reply.errorCode()).as(reply.body()).isEqualTo(40301));

        await("the audit log")
                .untilAsserted(() -> assertThat(node.process().logLines())
                        .anySatisfy(
                                line -> assertThat(line).contains("denied", "User:alice", "WRITE", "subject:payroll"))
                        .anySatisfy(line ->
                                assertThat(line).contains("schema registry changed", "User:alice", "shop-orders"))
                        .noneMatch(line -> line.contains("alice-secret")));
    }

    @Test
    void theKafkaProtocolCarriesRequestsAsTheConnectionsUser() {
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PlainLoginModule.class.getName() + " required username=alice password=\"alice-secret\";");
        try (RegistryConnection connection = new RegistryConnection(properties)) {
            assertThat(connection.send(RegistryRequest.of("GET", "subjects")).body())
                    .isEqualTo("[\"shop-orders\"]");
            assertThat(connection
                            .send(RegistryRequest.of("DELETE", "subjects", "payroll"))
                            .status())
                    .isEqualTo(403);
        }
    }

    private static AclBinding allow(ResourcePattern pattern, AclOperation operation) {
        return new AclBinding(pattern, new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW));
    }

    private static RegistryHttp anonymous() {
        return RegistryHttp.at(node.process().httpAddress());
    }

    private static RegistryHttp as(String user, String password) {
        return anonymous()
                .with(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    private static RegistryHttp bearer(String token) {
        return anonymous().with("Authorization", "Bearer " + token);
    }
}
