package io.chronik.cli.security.acl;

import io.chronik.admin.Answers;
import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.Members;
import io.chronik.admin.security.Listed;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.server.security.rights.Rules;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// All that a cluster decides about rights with, as a node says it.
///
/// @param mode `chronik.security`: `off`, `optional` or `required`
/// @param count whether the rules count at all
/// @param anonymousMayAll whether who comes without TLS and without a name may do everything
public record ClusterRules(String mode, boolean count, boolean anonymousMayAll, Rules rules) {
    public static ClusterRules of(Admin admin) {
        Map<String, String> settings = settings(admin);
        String mode = SecurityMode.of(settings);
        boolean named = !settings.getOrDefault("authorizer.class.name", "").isBlank();
        Rules rules = new Rules(
                Listed.acls(admin),
                Rules.principals(settings.getOrDefault("super.users", "")),
                Boolean.parseBoolean(settings.get("allow.everyone.if.no.acl.found")));
        return new ClusterRules(
                mode, named || rules.count(mode, hasUsers(admin)), !named && mode.equals(SecurityMode.OPTIONAL), rules);
    }

    /// Those of a node that serves. All have the same, unless somebody has written them into the file of one.
    private static Map<String, String> settings(Admin admin) {
        return BrokerSettings.of(admin, Members.of(admin).spokesman().id());
    }

    private static boolean hasUsers(Admin admin) {
        return !Answers.await(admin.describeUserScramCredentials().users()).isEmpty();
    }

    /// As the cluster would decide. Who may create or delete topics in the whole cluster needs no right on one.
    Rules.Verdict judge(String principal, String host, AclOperation operation, Words.Target target) {
        if (!count) return new Rules.Verdict(true, "rules do not count yet: chronik.security is " + mode);
        int colon = principal.indexOf(':');
        KafkaPrincipal who = new KafkaPrincipal(principal.substring(0, colon), principal.substring(colon + 1));
        if (anonymousMayAll && who.equals(KafkaPrincipal.ANONYMOUS))
            return new Rules.Verdict(true, "chronik.security is optional: who comes without TLS may do everything");
        boolean isWider = target.type() == ResourceType.TOPIC
                && (operation == AclOperation.CREATE || operation == AclOperation.DELETE);
        if (isWider) {
            Rules.Verdict onCluster = rules.judge(who, host, operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
            if (onCluster.allowed()) return onCluster;
        }
        return rules.judge(who, host, operation, target.type(), target.name());
    }
}
