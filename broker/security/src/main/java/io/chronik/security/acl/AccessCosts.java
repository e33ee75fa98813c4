package io.chronik.security.acl;

import io.chronik.base.Principals;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Proposal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Tells who gains or loses access by changes of ACLs and members, among the users and groups that the cluster knows.
/// `User:*` stands for all others. Pure.
public final class AccessCosts {
    private static final String USER = KafkaPrincipal.USER_TYPE + ":";

    /// Nobody has this name.
    private static final String STRANGER = "\0";

    private final SecurityImage security;
    private final List<Proposal> proposals;
    private final AclPolicy before;
    private final AclPolicy after;

    private AccessCosts(AclPolicy policy, SecurityImage security, List<Proposal> proposals) {
        this.security = security;
        this.proposals = proposals;
        this.before = policy;
        Set<AclBinding> acls = new HashSet<>(policy.acls());
        Accounts accounts = policy.accounts();
        for (Proposal proposal : proposals) {
            if (!(proposal instanceof Proposal.OfAccess change)) continue;
            switch (change) {
                case Proposal.AddAcl(var acl) -> acls.add(acl.binding());
                case Proposal.RemoveAcl(var acl) -> acls.remove(acl.binding());
                case Proposal.AddMembers(String group, var users) ->
                    accounts = accounts.withMembers(
                            group, accounts.membersOf(group).plusAll(users));
                case Proposal.RemoveMembers(String group, var users) ->
                    accounts = accounts.withMembers(
                            group, accounts.membersOf(group).minusAll(users));
            }
        }
        this.after = new AclPolicy(acls, policy.superUsers(), policy.allowIfNoAcl(), accounts);
    }

    public static List<Cost> of(AuthorizationState state, SecurityImage security, List<Proposal> proposals) {
        if (!state.enabled()) return List.of();
        return new AccessCosts(state.policy(), security, proposals).all();
    }

    private List<Cost> all() {
        AccessDifference difference = new AccessDifference(before, after);
        Set<String> moved = new HashSet<>();
        for (Proposal proposal : proposals) {
            if (proposal instanceof Proposal.AddMembers added) moved.addAll(added.users());
            if (proposal instanceof Proposal.RemoveMembers removed) moved.addAll(removed.users());
        }
        List<Cost> costs = new ArrayList<>(usersNamedLikeGroups());
        principals()
                .forEach((name, forms) -> forms.forEach(principal -> {
                    boolean hasMoved = moved.contains(principal.getName())
                            || (Accounts.isAddress(principal.getName())
                                    && moved.stream().anyMatch(user -> Accounts.isSameUser(user, principal.getName())));
                    if (hasMoved) costs.addAll(leftDenies(name, principal));
                    if (hasMoved || difference.mayConcern(principal)) costs.addAll(difference.of(name, principal));
                }));
        return costs.stream()
                .distinct()
                .sorted(Comparator.comparing(Cost::kind))
                .toList();
    }

    /// The principals by their names in ACLs. A group is represented by a member who has nothing else.
    private Map<String, List<KafkaPrincipal>> principals() {
        Map<String, List<KafkaPrincipal>> principals = new TreeMap<>();
        knownUsers().forEach(user -> principals.put(USER + user, List.of(Principals.user(user))));
        namesInAcls().forEach(name -> {
            if (name.startsWith(USER)) principals.put(name, List.of(Principals.user(name.substring(USER.length()))));
            else if (name.startsWith(Principals.GROUP))
                principals.put(
                        name,
                        List.of(Principals.withGroups(
                                Principals.user(STRANGER), List.of(name.substring(Principals.GROUP.length())))));
        });
        // Each login keeps the groups that the identity provider claimed when it began.
        principals.putAll(security.logins().values().stream()
                .sorted(Comparator.comparingLong(Login::issuedMs))
                .map(Login::user)
                .collect(Collectors.groupingBy(user -> USER + user.getName())));
        principals.put(USER + "*", List.of(Principals.user(STRANGER)));
        return principals;
    }

    private Stream<String> namesInAcls() {
        return Stream.concat(before.acls().stream(), after.acls().stream())
                .map(acl -> acl.entry().principal())
                .distinct();
    }

    private Set<String> knownUsers() {
        Set<String> users = new HashSet<>(security.credentials().keySet());
        before.accounts().groups().values().forEach(users::addAll);
        after.accounts().groups().values().forEach(users::addAll);
        security.logins().values().forEach(login -> users.add(login.user().getName()));
        return users;
    }

    /// It matters also without an ALLOW ACL, which can come later.
    private List<Cost> leftDenies(String name, KafkaPrincipal user) {
        return after.acls().stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.DENY)
                .filter(acl -> before.entriesOf(user).test(acl.entry())
                        && !after.entriesOf(user).test(acl.entry()))
                .map(AclPolicy::text)
                .sorted()
                .map(acl -> new Cost(Cost.Kind.WARNING, name, "leaves the group of " + acl))
                .toList();
    }

    private List<Cost> usersNamedLikeGroups() {
        Set<String> groups = new HashSet<>(namesInAcls().toList());
        after.accounts().groups().keySet().forEach(group -> groups.add(Principals.GROUP + group));
        security.logins().values().stream()
                .flatMap(login -> Principals.groups(login.user()).stream())
                .forEach(group -> groups.add(Principals.GROUP + group));
        Set<String> users = knownUsers();
        return proposals.stream()
                .flatMap(proposal ->
                        proposal instanceof Proposal.AddAcl(var acl) ? Stream.of(acl.principal()) : Stream.empty())
                .filter(principal -> principal.startsWith(USER))
                .map(principal -> principal.substring(USER.length()))
                .filter(name -> !name.equals("*") && groups.contains(Principals.GROUP + name) && !users.contains(name))
                .distinct()
                .map(name -> new Cost(
                        Cost.Kind.WARNING,
                        USER + name,
                        "is no known user, and its ACLs do not apply to the group of that name, " + Principals.GROUP
                                + name))
                .toList();
    }
}
