package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.http.auth.HttpCredentials;
import io.chronik.http.auth.HttpCredentials.Login;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.http.auth.MonitoringAuthorizer.Decision;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.server.authorization.TopicLookup;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HttpAuthorizerTest {
    private static MonitoringAuthorizer pages(Map<String, String> settings, AclBinding... acls) {
        RequestAuthorizer authorizer = new RequestAuthorizer(
                new NodeSettings(new KafkaConfigCatalog(), settings),
                AllApis.table(),
                new TopicLookup(() -> ClusterImage.EMPTY, true),
                new VirtualTime().lane());
        ImageDelta.Builder delta = new ImageDelta.Builder(ClusterImage.EMPTY);
        delta.apply(new SecurityCommand.AddAcls(List.of(acls)));
        authorizer.onImage(delta.at(1));
        return authorizer.forHttp((user, password) ->
                password.equals("right") ? Optional.of(new KafkaPrincipal("User", user)) : Optional.empty());
    }

    private static MonitoringAuthorizer guarded(AclBinding... acls) {
        return pages(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"), acls);
    }

    private static AclBinding describe(String principal, String host) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    private static Decision ask(MonitoringAuthorizer pages, String from, boolean isPrivate, @Nullable Login login)
            throws Exception {
        return pages.authorize("/metrics", new HttpCredentials(InetAddress.getByName(from), isPrivate, login));
    }

    @Test
    void everybodySeesThemWhereRulesDoNotCount() throws Exception {
        assertThat(ask(pages(Map.of()), "10.0.0.1", false, null)).isEqualTo(Decision.ALLOWED);
    }

    @Test
    void aRuleMayLetAScraperInByItsAddress() throws Exception {
        MonitoringAuthorizer pages = guarded(describe("User:ANONYMOUS", "10.0.0.1"));
        assertThat(ask(pages, "10.0.0.1", false, null)).isEqualTo(Decision.ALLOWED);
        assertThat(ask(pages, "10.0.0.2", false, null)).isEqualTo(Decision.UNAUTHENTICATED);
    }

    @Test
    void aUserNeedsThePasswordAndTheRight() throws Exception {
        MonitoringAuthorizer pages = guarded(describe("User:ann", "*"));
        assertThat(ask(pages, "10.0.0.1", true, new Login("ann", "right"))).isEqualTo(Decision.ALLOWED);
        assertThat(ask(pages, "10.0.0.1", true, new Login("ann", "wrong"))).isEqualTo(Decision.UNAUTHENTICATED);
        assertThat(ask(pages, "10.0.0.1", true, new Login("bob", "right"))).isEqualTo(Decision.DENIED);
    }

    @Test
    void aPasswordThatOthersMayHaveReadIsNotLookedAt() throws Exception {
        MonitoringAuthorizer pages = guarded(describe("User:ann", "*"));
        assertThat(ask(pages, "10.0.0.1", false, new Login("ann", "right"))).isEqualTo(Decision.INSECURE_CONNECTION);
    }

    @Test
    void aPasswordIsInNoText() {
        assertThat(new Login("ann", "secret")).hasToString("ann");
    }
}
