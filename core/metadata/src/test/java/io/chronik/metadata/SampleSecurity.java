package io.chronik.metadata;

import io.chronik.base.Principals;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.Revocation;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.metadata.security.SecretBytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Security commands of every kind, which make sense one after the other.
final class SampleSecurity {
    static final List<SecretBytes> SECRETS = List.of(
            SecretBytes.ofBase64("c2FsdA=="), SecretBytes.ofBase64("c3RvcmVk"), SecretBytes.ofBase64("c2VydmVy"));

    private SampleSecurity() {}

    static List<Command> all() {
        ScramKeys keys = new ScramKeys(SECRETS.get(0), SECRETS.get(1), SECRETS.get(2), 4096);
        AclBinding read = acl(PatternType.PREFIXED, "orders-", "User:bob", AclOperation.READ);
        AclBinding write = acl(PatternType.LITERAL, "*", "User:CN=räck \"b\"\n,O=x", AclOperation.WRITE);
        DelegationToken token = new DelegationToken(
                "token-1",
                user("alice"),
                user("admin"),
                List.of(user("bob"), user("a:b")),
                1_000,
                2_000,
                3_000,
                List.of());
        Login login = new Login(
                "login-1",
                Principals.user("sso:ann", List.of("/team/ä", "web")),
                Login.Method.SSO,
                "10.0.0.1",
                1_000,
                2_000,
                SECRETS.get(1),
                Map.of(ScramMechanism.SCRAM_SHA_256, keys));
        return List.of(
                new SecurityCommand.SetCredential("alice", ScramMechanism.SCRAM_SHA_256, keys),
                new SecurityCommand.SetCredential("alice", ScramMechanism.SCRAM_SHA_512, keys),
                new SecurityCommand.SetCredential("bob", ScramMechanism.SCRAM_SHA_512, keys),
                new SecurityCommand.RemoveCredential("alice", ScramMechanism.SCRAM_SHA_256),
                new SecurityCommand.RemoveCredential("bob", ScramMechanism.SCRAM_SHA_512),
                new SecurityCommand.AddAcls(List.of(read, write)),
                new SecurityCommand.RemoveAcls(List.of(read)),
                new SecurityCommand.SetToken(token),
                new SecurityCommand.SetToken(token.until(2_500)),
                new SecurityCommand.RemoveToken("token-1"),
                new SecurityCommand.SetToken(token),
                new SecurityCommand.SetQuotas(
                        new ClientQuotaEntity(Map.of("user", "alice", "client-id", "c")),
                        new TreeMap<>(Map.of("producer_byte_rate", 1e7, "consumer_byte_rate", 0.1)),
                        List.of()),
                new SecurityCommand.SetQuotas(
                        defaultUser(), new TreeMap<>(Map.of("request_percentage", 200.0)), List.of()),
                new SecurityCommand.SetQuotas(defaultUser(), new TreeMap<>(), List.of("request_percentage")),
                new SecurityCommand.SetToken(
                        new DelegationToken("token-2", user("a"), user("a"), List.of(), 1, 2, 3, List.of("web"))),
                new SecurityCommand.SetMembers("web", List.of("alice", "bob"), List.of()),
                new SecurityCommand.SetMembers("web", List.of("CN=carl"), List.of("bob")),
                new SecurityCommand.SetRevocation("bob", new Revocation(true, 1_000, 2_000, 1)),
                new SecurityCommand.SetRevocation("CN=carl", new Revocation(false, Long.MIN_VALUE, 2_000, 1)),
                new SecurityCommand.AddLogin(login),
                new SecurityCommand.RemoveLogin("login-1"),
                new SecurityCommand.AddLogin(login));
    }

    private static AclBinding acl(PatternType type, String topic, String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static KafkaPrincipal user(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    private static ClientQuotaEntity defaultUser() {
        Map<String, String> entries = new HashMap<>();
        entries.put(ClientQuotaEntity.USER, null);
        return new ClientQuotaEntity(entries);
    }
}
