package io.chronik.metadata.controller.links;

import static io.chronik.metadata.controller.links.LinkedCluster.NAME;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class AccessSyncTest {
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final AclBinding READER = acl(ResourceType.TOPIC, "orders", "ann", ALLOW);
    private static final AclBinding LOCAL_ADMIN = onCluster("admin", ALLOW);
    private static final ClientQuotaEntity ANN = new ClientQuotaEntity(Map.of("user", "ann"));
    private static final String PRODUCE = "producer_byte_rate";
    private static final String CONSUME = "consumer_byte_rate";

    private LinkedCluster cluster = new LinkedCluster(1, Map.of(AUTHORIZER, "standard"));

    @Test
    void anAclThatExistedHereOutlivesItsRemovalAtTheSource() {
        AclBinding local = acl(ResourceType.TOPIC, "payments", "bob", ALLOW);
        cluster.apply(List.of(new SecurityCommand.AddAcls(List.of(local))));
        follow(local, READER);

        follow();

        assertThat(cluster.image.security().acls()).containsExactly(local);
    }

    @Test
    void aDenyIsAddedFirstAndRemovedLast() {
        AclBinding deny = acl(ResourceType.TOPIC, "orders", "eve", DENY);
        List<AclBinding> many = new ArrayList<>(List.of(deny));
        for (int i = 0; i < SecurityCommand.MAX_ACLS.value(); i++)
            many.add(acl(ResourceType.TOPIC, "t" + i, "*", ALLOW));

        for (List<AclBinding> source : List.of(many, List.<AclBinding>of())) {
            for (Command command : decide(acls(source)).commands()) {
                cluster.apply(List.of(command));
                var acls = cluster.image.security().acls();
                assertThat(acls.isEmpty() || acls.contains(deny))
                        .as("no ALLOW is without the DENY")
                        .isTrue();
            }
            assertThat(cluster.image.security().acls()).hasSameSizeAs(source);
        }
    }

    @Test
    void clusterAclsThatDenyAnAdministratorAreNotCopied() {
        cluster.apply(List.of(new SecurityCommand.AddAcls(List.of(LOCAL_ADMIN))));

        List<String> problems = follow(READER, onCluster("*", ALLOW), onCluster("admin", DENY));

        assertThat(cluster.image.security().acls()).containsExactlyInAnyOrder(LOCAL_ADMIN, READER);
        assertThat(problems).singleElement().asString().contains("User:admin");
    }

    @Test
    void aGroupMayIncludeAnAdministrator() {
        cluster.apply(List.of(new SecurityCommand.AddAcls(List.of(LOCAL_ADMIN))));
        assertThat(follow(onCluster("Group:temps", DENY)))
                .singleElement()
                .asString()
                .contains("Group:temps");

        cluster.apply(List.of(new SecurityCommand.AddAcls(List.of(onCluster("Group:ops", ALLOW)))));
        assertThat(follow(onCluster("eve", DENY))).singleElement().asString().contains("User:eve");
    }

    @Test
    void clusterAclsDoNotEndTheAccessOfEveryone() {
        cluster = new LinkedCluster(1, Map.of(AUTHORIZER, "standard", "allow.everyone.if.no.acl.found", "true"));

        assertThat(follow(READER, onCluster("broker", ALLOW))).hasSize(1);

        assertThat(cluster.image.security().acls()).containsExactly(READER);
    }

    @Test
    void noAclIsCopiedIfTheFirstWouldEnableAuthorization() {
        cluster = new LinkedCluster(1, Map.of("chronik.security", "required"));

        assertThat(follow(READER)).singleElement().asString().contains("super.users");

        assertThat(cluster.image.security().acls()).isEmpty();
    }

    @Test
    void theLastAdministratorsAclIsKept() {
        AclBinding copiedAdmin = onCluster("boss", ALLOW);
        follow(copiedAdmin, READER);

        assertThat(follow()).hasSize(1);

        assertThat(cluster.image.security().acls()).containsExactly(copiedAdmin);
    }

    @Test
    void quotasFollowTheSourceUnlessTheyWereSetHere() {
        // Given
        followQuotas(Map.of(PRODUCE, 1e6, CONSUME, 2e6));
        cluster.apply(List.of(new SecurityCommand.SetQuotas(ANN, new TreeMap<>(Map.of(CONSUME, 9e6)), List.of())));

        // When, then
        followQuotas(Map.of(PRODUCE, 3e6, CONSUME, 4e6));
        assertThat(cluster.image.security().quotasOf(ANN)).isEqualTo(Map.of(PRODUCE, 3e6, CONSUME, 9e6));
        assertThat(followQuotas(Map.of("unknown_rate", 1.0)))
                .singleElement()
                .asString()
                .contains("unknown_rate");
        assertThat(cluster.image.security().quotasOf(ANN)).isEqualTo(Map.of(CONSUME, 9e6));
        assertThat(cluster.image.links().syncs()).isEmpty();
    }

    private List<String> follow(AclBinding... source) {
        return follow(acls(List.of(source)));
    }

    private List<String> followQuotas(Map<String, Double> ofAnn) {
        return follow(AccessEntry.ofQuotas(Map.of(ANN, ofAnn)));
    }

    /// Also checks that a repetition changes nothing.
    private List<String> follow(List<AccessEntry> source) {
        List<String> problems = cluster.apply(decide(source)).problems();
        assertThat(decide(source).commands()).isEmpty();
        return problems;
    }

    private Decision<AccessSync.Result> decide(List<AccessEntry> entries) {
        Link link = cluster.image.links().link(NAME).orElseThrow();
        var source = SourceAccess.ofOwn(link.source().clusterId(), Set.of(Link.Synced.values()), entries, Map.of());
        return AccessSync.follow(cluster.image, "here", link, source, cluster.settings);
    }

    private static List<AccessEntry> acls(List<AclBinding> acls) {
        return acls.stream().<AccessEntry>map(AccessEntry.Acl::new).toList();
    }

    private static AclBinding onCluster(String user, AclPermissionType permission) {
        return acl(ResourceType.CLUSTER, "kafka-cluster", user, permission);
    }

    private static AclBinding acl(ResourceType type, String name, String user, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(user.contains(":") ? user : "User:" + user, "*", AclOperation.ALL, permission));
    }
}
