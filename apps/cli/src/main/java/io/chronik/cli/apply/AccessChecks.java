package io.chronik.cli.apply;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.admin.security.Team;
import io.chronik.base.Principals;
import io.chronik.cli.apply.file.DeclaredState.TeamEntry;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.AclHost;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AclPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/// Finds what is wrong with a plan's changes of access. Their requests have no dry run. Pure.
record AccessChecks(Plan plan, AccessState state) {
    void run(List<TeamEntry> teams) {
        List<PlannedChange.AddAcl> added = plan.all(PlannedChange.AddAcl.class);
        if (!state.storesAcls() && !added.isEmpty())
            plan.reject(
                    added.getFirst().place(),
                    "this cluster has no ACLs, because authorization is not enabled; run `chronik security init` first");
        for (PlannedChange.AddAcl change : added) {
            AccessControlEntry acl = change.acl().entry();
            if (acl.principal().startsWith(Principals.GROUP)) checkGroupsExist(change);
            if (acl.principal().startsWith(PrincipalNames.USER) && acl.permissionType() == AclPermissionType.ALLOW)
                checkNotRevoked(change, acl.principal().substring(PrincipalNames.USER.length()));
        }
        for (PlannedChange.Members change : plan.all(PlannedChange.Members.class)) {
            checkGroupsExist(change);
            if (change.areAdded()) change.users().forEach(user -> checkNotRevoked(change, user));
        }
        for (PlannedChange.SetPassword change : plan.all(PlannedChange.SetPassword.class)) {
            String user = change.user().name();
            checkNotRevoked(change, user);
            if (state.directory()
                    .providerPrefix()
                    .filter(prefix -> !prefix.isEmpty() && user.startsWith(prefix))
                    .isPresent())
                plan.reject(change.place(), user + " is a user of the identity provider, and cannot have a password");
        }
        checkPrefixes(teams);
        state.caller().ifPresent(this::checkLockout);
    }

    private void checkGroupsExist(PlannedChange change) {
        if (state.caller().isEmpty())
            plan.reject(
                    change.place(),
                    "this broker has no groups of users: it is Apache Kafka, or an older release of Chronik");
    }

    private void checkNotRevoked(PlannedChange change, String user) {
        if (state.directory().revokedUsers().keySet().stream().anyMatch(name -> Accounts.isSameUser(name, user)))
            plan.reject(
                    change.place(),
                    "user " + user + " is revoked; remove it from the file, or run `chronik security user reinstate`");
    }

    private void checkPrefixes(List<TeamEntry> entries) {
        List<Team> before = Team.in(state.policy().acls());
        Set<AclBinding> acls = new HashSet<>(state.policy().acls());
        plan.all(PlannedChange.AddAcl.class).forEach(change -> acls.add(change.acl()));
        plan.all(PlannedChange.RemoveAcl.class).forEach(change -> acls.remove(change.acl()));
        List<Team> after = Team.in(acls);
        for (TeamEntry entry : entries)
            for (Team team : entry.teams())
                if (!entry.mayOverlap() && !before.contains(team))
                    team.overlap(after)
                            .ifPresent(why ->
                                    plan.reject(entry.place(), why + "; choose another, or add `allowOverlap: true`"));
    }

    /// The caller's address is unknown, so it must keep ALTER on the cluster from every address that has it now.
    private void checkLockout(IdentityResponse.Identity caller) {
        if (caller.superUserAs()
                .filter(entry -> entry.equals(caller.principal()))
                .isPresent()) return;
        String name = caller.principal().substring(caller.principal().indexOf(':') + 1);
        Set<AclBinding> acls = new HashSet<>(state.policy().acls());
        Set<String> superUsers = new HashSet<>(state.policy().superUsers());
        caller.superUserAs().ifPresent(superUsers::add);
        List<String> groups = new ArrayList<>(caller.providerGroups());
        groups.addAll(caller.clusterGroups());
        Predicate<String> mayAlterFrom =
                host -> new AclPolicy(acls, superUsers, state.policy().allowIfNoAcl())
                        .decide(
                                Principals.withGroups(Principals.user(name), groups),
                                host,
                                AclOperation.ALTER,
                                ResourceType.CLUSTER,
                                Resource.CLUSTER_NAME)
                        .allowed();
        List<String> hosts = mayAlterFrom.test(AclHost.ANY)
                ? List.of(AclHost.ANY)
                : acls.stream()
                        .map(acl -> acl.entry().host().replaceFirst("/.*", ""))
                        .distinct()
                        .filter(mayAlterFrom)
                        .toList();
        for (PlannedChange change : plan.all(PlannedChange.class)) {
            boolean matters = switch (change) {
                case PlannedChange.AddAcl(var _, var acl) -> isOnCluster(acl) && acls.add(acl);
                case PlannedChange.RemoveAcl(var _, var acl) -> isOnCluster(acl) && acls.remove(acl);
                case PlannedChange.Members(var _, String group, var users, boolean areAdded) ->
                    users.contains(name) && (areAdded ? groups.add(group) : groups.remove(group));
                default -> false;
            };
            if (!matters || hosts.stream().allMatch(mayAlterFrom)) continue;
            plan.reject(
                    change.place(),
                    "this would lock you out: " + caller.principal()
                            + " would lose ALTER on the cluster; let another administrator apply it");
            return;
        }
    }

    private static boolean isOnCluster(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.CLUSTER
                && acl.pattern().name().equals(Resource.CLUSTER_NAME);
    }
}
