package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Principals;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.server.authorization.TopicLookup;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class MonitoringAuthorizationTest {
    private static MonitoringAuthorizer pages(Map<String, String> settings, AclBinding... acls) {
        RequestAuthorizer authorizer = new RequestAuthorizer(
                new NodeSettings(new KafkaConfigCatalog(), settings),
                AllApis.table(),
                new TopicLookup(() -> ClusterImage.EMPTY, true),
                new VirtualTime().lane());
        ImageDelta.Builder delta = new ImageDelta.Builder(ClusterImage.EMPTY);
        delta.apply(new SecurityCommand.AddAcls(List.of(acls)));
        authorizer.onImage(delta.at(1));
        return authorizer::authorizeMonitoring;
    }

    private static MonitoringAuthorizer guarded(AclBinding... acls) {
        return pages(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"), acls);
    }

    private static AclBinding describe(String principal, String host) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    private static boolean ask(MonitoringAuthorizer pages, String from, String user) {
        return pages.authorize("/metrics", Principals.user(user), InetAddress.ofLiteral(from));
    }

    @Test
    void everybodySeesThemWhereRulesDoNotCount() {
        assertThat(ask(pages(Map.of()), "10.0.0.1", "ANONYMOUS")).isTrue();
    }

    @Test
    void aRuleMayLetAScraperInByItsAddress() {
        MonitoringAuthorizer pages = guarded(describe("User:ANONYMOUS", "10.0.0.1"));
        assertThat(ask(pages, "10.0.0.1", "ANONYMOUS")).isTrue();
        assertThat(ask(pages, "10.0.0.2", "ANONYMOUS")).isFalse();
    }

    @Test
    void aUserNeedsTheRight() {
        MonitoringAuthorizer pages = guarded(describe("User:ann", "*"));
        assertThat(ask(pages, "10.0.0.1", "ann")).isTrue();
        assertThat(ask(pages, "10.0.0.1", "bob")).isFalse();
    }
}
