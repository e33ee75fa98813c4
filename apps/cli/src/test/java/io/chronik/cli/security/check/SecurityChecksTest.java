package io.chronik.cli.security.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.cli.security.tls.Certificates;
import io.chronik.security.acl.AclPolicy;
import io.chronik.security.acl.AuthorizationState;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class SecurityChecksTest {
    private static final AclPolicy NONE = new AclPolicy(List.of(), Set.of(), false);

    private static AclBinding rule(String who, String topic, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry(who, "*", AclOperation.READ, permission));
    }

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static List<String> found(AuthorizationState rules, Map<String, String> settings) {
        X509Certificate good = Certificates.endingAt(NOW.plus(Duration.ofDays(200)));
        return found(rules, settings, rules.mode().equals("off") ? Optional.empty() : Optional.of(good), List.of(good));
    }

    private static List<String> found(
            AuthorizationState rules,
            Map<String, String> settings,
            Optional<X509Certificate> shown,
            List<X509Certificate> authorities) {
        ObservedSecurity observed = new ObservedSecurity(
                rules,
                List.of(new ObservedSecurity.NodeView(1, settings, shown)),
                Set.of("orders-eu"),
                Optional.of(Set.of()),
                Set.of("ann", "idle"),
                authorities,
                IdentityAdmin.EMPTY_DIRECTORY,
                Set.of());
        return SecurityChecks.of(observed, NOW).stream()
                .map(finding -> finding.level() + " " + finding.what() + " > "
                        + finding.mend().orElse("-"))
                .toList();
    }

    @Test
    void anUnsecuredClusterHasAFindingForEachListener() {
        assertThat(found(
                        new AuthorizationState("off", false, false, NONE),
                        Map.of(
                                "listeners",
                                "PLAINTEXT://127.0.0.1:9092,IN://10.0.0.1:9094,OUT://:9095,LOGIN://[::1]:1",
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,IN:SASL_PLAINTEXT, OUT:SASL_SSL",
                                "chronik.http.listener",
                                "10.0.0.1:8080")))
                .startsWith(
                        "open authorization is disabled: any client that can reach a port has full access"
                                + " > chronik security init",
                        "open node 1 accepts plaintext connections at 10.0.0.1:9094 (IN) > chronik security init",
                        "open node 1 serves metrics without TLS at 10.0.0.1:8080 > chronik security init",
                        "note node 1 accepts plaintext connections at 127.0.0.1:9092 (PLAINTEXT), from localhost"
                                + " only > chronik security init")
                .noneMatch(line -> line.contains("OUT"));
        assertThat(found(
                        new AuthorizationState("off", false, false, NONE),
                        Map.of("chronik.http.listener", "https://10.0.0.1:8080")))
                .noneMatch(line -> line.contains("metrics"));
    }

    @Test
    void aSecuredClusterHasFindingsOnlyAboutItsAcls() {
        Map<String, String> settings =
                Map.of("listeners", "PLAINTEXT://10.0.0.1:9092", "chronik.http.listener", "10.0.0.1:8080");
        List<AclBinding> acls = List.of(
                rule("User:ann", "orders-", PatternType.PREFIXED, AclPermissionType.ALLOW),
                rule("User:ann", "*", PatternType.LITERAL, AclPermissionType.ALLOW),
                rule("User:idle", "orders", PatternType.LITERAL, AclPermissionType.ALLOW));
        assertThat(found(
                        new AuthorizationState("required", true, false, new AclPolicy(acls, Set.of(), false)),
                        settings))
                .containsExactly("note an ACL matches no existing resource: ALLOW User:idle READ on LITERAL TOPIC"
                        + " orders from * > chronik security acl remove User:idle read topic:orders");

        // Given rules for everybody
        List<AclBinding> wide = List.of(
                rule("User:*", "orders-eu", PatternType.LITERAL, AclPermissionType.ALLOW),
                rule("User:*", "it's", PatternType.PREFIXED, AclPermissionType.DENY));
        assertThat(found(
                        new AuthorizationState(
                                "required",
                                true,
                                false,
                                new AclPolicy(wide, Set.of("User:ANONYMOUS", "User:ann"), true)),
                        settings))
                .contains(
                        "open an ACL allows every client that can connect: ALLOW User:* READ on LITERAL TOPIC orders-eu"
                                + " from * > chronik security acl remove 'User:*' read topic:orders-eu",
                        "note an ACL matches no existing resource: DENY User:* READ on PREFIXED TOPIC it's from *"
                                + " > chronik security acl remove 'User:*' read 'topic:it'\\''s' --pattern prefixed"
                                + " --deny",
                        "note super users have full access: User:ANONYMOUS, User:ann > -")
                .anyMatch(line -> line.startsWith("open all users can access resources that have no ACL"))
                .anyMatch(line -> line.startsWith("open unauthenticated clients have full access")
                        && line.contains("super.users=[User:ann]"))
                .anyMatch(line -> line.startsWith("note user idle has no ACLs"));
    }

    @Test
    void anAclWhoseHostMatchesNoClientIsReported() {
        // Given
        List<AclBinding> acls = List.of(
                from("10.0.0.0/8", "User:ann", AclPermissionType.DENY),
                from("10.0.0.0/33", "User:ann", AclPermissionType.DENY),
                from("::1", "User:idle", AclPermissionType.ALLOW),
                from("app.example.com", "User:*", AclPermissionType.ALLOW));
        // When
        List<String> found =
                found(new AuthorizationState("required", true, false, new AclPolicy(acls, Set.of(), false)), Map.of());
        // Then
        assertThat(found)
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("open an ACL matches no client: DENY User:ann")
                                .endsWith("acl remove User:ann read 'topic:*' --deny --host 10.0.0.0/33"),
                        line -> assertThat(line).startsWith("note").contains("host names are not resolved"),
                        line -> assertThat(line).startsWith("note").contains("write ::1 as 0:0:0:0:0:0:0:1"));
    }

    private static AclBinding from(String host, String who, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                new AccessControlEntry(who, host, AclOperation.READ, permission));
    }

    @Test
    void expiringCertificatesAreReportedInTime() {
        // Given
        List<AclBinding> acls = List.of(
                rule("User:ann", "*", PatternType.LITERAL, AclPermissionType.ALLOW),
                rule("User:idle", "*", PatternType.LITERAL, AclPermissionType.ALLOW));
        AuthorizationState rules =
                new AuthorizationState("required", true, false, new AclPolicy(acls, Set.of(), false));
        X509Certificate soon = Certificates.endingAt(NOW.plus(Duration.ofDays(29)));
        X509Certificate later = Certificates.endingAt(NOW.plus(Duration.ofDays(31)));
        X509Certificate late = Certificates.endingAt(NOW.plus(Duration.ofDays(181)));
        Map<String, String> ours = Map.of("chronik.tls.certificate", "x");

        // Then
        assertThat(found(rules, ours, Optional.of(later), List.of(late))).isEmpty();
        assertThat(found(rules, ours, Optional.of(soon), List.of(late)))
                .containsExactly("ending the certificate of node 1 expires on 2030-01-30 > chronik security renew");
        assertThat(found(rules, Map.of(), Optional.of(soon), List.of(late)))
                .singleElement()
                .asString()
                .endsWith("> replace the certificate in the file that ssl.keystore.location names");
        assertThat(found(rules, ours, Optional.of(later), List.of(later, late)))
                .hasSize(2)
                .first()
                .isEqualTo("ending the CA certificate expires on 2030-02-01 > chronik security renew" + " --authority");
        assertThat(found(rules, ours, Optional.empty(), List.of(late)))
                .containsExactly("open node 1 does not use TLS: it has no certificate > chronik security init");
    }
}
