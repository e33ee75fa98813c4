package io.chronik.cli.security.acl;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.security.ListedAcl;
import io.chronik.api.authorization.Permission;
import io.chronik.protocol.AdminResults;
import io.chronik.security.acl.AclPolicy;
import io.chronik.security.acl.AuthorizationState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Reads a cluster's [AuthorizationState], and answers `chronik security can` from it.
public final class ClusterAuthorization {
    private ClusterAuthorization() {}

    /// Uses the settings of one active node. They are the same on all nodes, unless their configuration files
    /// differ.
    public static AuthorizationState of(Admin admin) {
        Map<String, String> settings =
                BrokerSettings.of(admin, ClusterNodes.of(admin).preferredNode().id());
        boolean hasUsers = !AdminResults.await(
                        admin.describeUserScramCredentials().users())
                .isEmpty();
        return AuthorizationState.of(settings, ListedAcl.acls(admin), hasUsers);
    }

    /// Decides as the cluster's authorizer would. `ALL` is allowed if every operation on the resource is.
    static AclPolicy.Verdict judge(
            AuthorizationState state,
            KafkaPrincipal who,
            String host,
            AclOperation operation,
            AclSyntax.AclResource target) {
        if (operation != AclOperation.ALL) return judgeOne(state, who, host, operation, target);
        List<AclPolicy.Verdict> verdicts = target.operations().stream()
                .sorted()
                .map(each -> judgeOne(state, who, host, each, target))
                .toList();
        return verdicts.stream()
                .filter(verdict -> !verdict.allowed())
                .findFirst()
                .orElseGet(() -> new AclPolicy.Verdict(
                        true,
                        String.join(
                                "; ",
                                verdicts.stream()
                                        .map(AclPolicy.Verdict::rule)
                                        .distinct()
                                        .toList())));
    }

    /// A user who may create or delete topics on the cluster resource needs no ACL on the topic.
    private static AclPolicy.Verdict judgeOne(
            AuthorizationState state,
            KafkaPrincipal who,
            String host,
            AclOperation operation,
            AclSyntax.AclResource target) {
        boolean isWider = target.type() == ResourceType.TOPIC
                && (operation == AclOperation.CREATE || operation == AclOperation.DELETE);
        Permission right = new Permission(target.type(), operation, isWider ? operation : null);
        return state.explain(who, SecurityProtocol.PLAINTEXT, host, right, target.name());
    }
}
