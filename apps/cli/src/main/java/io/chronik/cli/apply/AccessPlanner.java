package io.chronik.cli.apply;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.admin.security.Team;
import io.chronik.base.Principals;
import io.chronik.cli.apply.file.DeclaredState;
import io.chronik.cli.apply.file.DeclaredState.AclsEntry;
import io.chronik.cli.apply.file.DeclaredState.MembersEntry;
import io.chronik.cli.apply.file.DeclaredState.TeamEntry;
import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.apply.file.Place;
import io.chronik.security.acl.AclPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;

/// Plans the changes of passwords, members and ACLs. Pure.
record AccessPlanner(Plan plan, DeclaredState manifest, AccessState state) {
    private static final List<ScramMechanism> BOTH =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    /// An old password ends before its user gains anything, and a new user begins when its ACLs are final. The caller's
    /// own password comes last, because the command needs it.
    ///
    /// @param isRotated by name, whether an existing user gets its password again
    /// @param hasPassword whether a password is supplied for the user
    void run(Predicate<String> isRotated, Predicate<UserEntry> hasPassword) {
        List<PlannedChange.SetPassword> passwords = passwords(isRotated, hasPassword);
        plan.step(passwords.stream()
                .filter(each -> !each.isNew() && !mayBeCaller(each))
                .toList());
        Map<AclBinding, Place> wanted = wantedAcls();
        List<PlannedChange.RemoveAcl> removed = removedAcls(wanted.keySet());
        Set<AclBinding> listed = Set.copyOf(wanted.keySet());
        state.policy().acls().forEach(wanted::remove);
        List<PlannedChange.AddAcl> added = new ArrayList<>();
        wanted.forEach((acl, place) -> added.add(new PlannedChange.AddAcl(place, acl)));
        new AccessOrder(state.policy(), added, removed, members()).addTo(plan);
        plan.step(passwords.stream().filter(PlannedChange.SetPassword::isNew).toList());
        plan.step(passwords.stream()
                .filter(each -> !each.isNew() && mayBeCaller(each))
                .toList());
        new AccessChecks(plan, state).run(manifest.all(TeamEntry.class));
        new AccessWarnings(plan, manifest, state).run(listed);
    }

    private boolean mayBeCaller(PlannedChange.SetPassword change) {
        return state.caller()
                .map(caller -> caller.principal()
                        .equals(PrincipalNames.USER + change.user().name()))
                .orElse(true);
    }

    /// Each mechanism takes a request, so a user with only one of them may be left from an interrupted run.
    private List<PlannedChange.SetPassword> passwords(Predicate<String> isRotated, Predicate<UserEntry> hasPassword) {
        List<PlannedChange.SetPassword> changes = new ArrayList<>();
        for (UserEntry user : manifest.all(UserEntry.class)) {
            List<ScramMechanism> now = state.users().getOrDefault(user.name(), List.of());
            List<ScramMechanism> wanted = user.mechanisms();
            if (wanted.isEmpty()) wanted = now.isEmpty() || hasPassword.test(user) ? BOTH : now;
            if (isRotated.test(user.name()) || !Set.copyOf(now).equals(Set.copyOf(wanted)))
                changes.add(new PlannedChange.SetPassword(user.place(), user, wanted, now.isEmpty()));
        }
        return changes;
    }

    private Map<AclBinding, Place> wantedAcls() {
        Map<AclBinding, Place> wanted = new LinkedHashMap<>();
        for (TeamEntry entry : manifest.all(TeamEntry.class)) {
            entry.teams().forEach(team -> team.acls().forEach(acl -> wanted.put(acl, entry.place())));
            if (entry.hasSqlGrant()) wanted.put(Team.sqlGrant(entry.name()), entry.place());
        }
        manifest.all(AclsEntry.class).forEach(entry -> entry.acls().forEach(acl -> wanted.put(acl, entry.place())));
        return wanted;
    }

    /// A principal's entry stands for all its ACLs or those under its prefixes, and a team's for those of a team.
    private List<PlannedChange.RemoveAcl> removedAcls(Set<AclBinding> wanted) {
        Map<String, List<AclsEntry>> principals =
                manifest.all(AclsEntry.class).stream().collect(Collectors.groupingBy(AclsEntry::principal));
        Set<String> teamPrefixes =
                Team.in(state.policy().acls()).stream().map(Team::prefix).collect(Collectors.toSet());
        Map<String, Place> teams = manifest.all(TeamEntry.class).stream()
                .collect(Collectors.toMap(team -> Principals.GROUP + team.name(), TeamEntry::place));
        List<PlannedChange.RemoveAcl> removed = new ArrayList<>();
        for (AclBinding acl : state.policy().acls()) {
            Place place = principals.getOrDefault(acl.entry().principal(), List.of()).stream()
                    .filter(entry -> entry.covers(acl) && !isOfNestedTeam(acl, entry, teamPrefixes))
                    .map(AclsEntry::place)
                    .findFirst()
                    .orElse(null);
            if (place == null && Team.canHave(acl))
                place = teams.get(acl.entry().principal());
            if (place != null && !wanted.contains(acl)) removed.add(new PlannedChange.RemoveAcl(place, acl));
        }
        removed.sort(Comparator.comparing(change -> AclPolicy.text(change.acl())));
        return removed;
    }

    /// The prefix of the team `payments` does not stand for the ACLs under that of the team `payments-eu`.
    private static boolean isOfNestedTeam(AclBinding acl, AclsEntry entry, Set<String> teamPrefixes) {
        return entry.prefixes().stream().anyMatch(teamPrefixes::contains)
                && Stream.concat(entry.prefixes().stream(), teamPrefixes.stream())
                        .filter(prefix -> AclsEntry.isUnder(prefix, acl))
                        .max(Comparator.comparingInt(String::length))
                        .filter(entry.prefixes()::contains)
                        .isEmpty();
    }

    private List<PlannedChange.Members> members() {
        List<PlannedChange.Members> changes = new ArrayList<>();
        for (MembersEntry entry : manifest.all(MembersEntry.class)) {
            List<String> now = state.directory().groups().getOrDefault(entry.group(), List.of());
            changes.add(new PlannedChange.Members(entry.place(), entry.group(), without(entry.members(), now), true));
            changes.add(new PlannedChange.Members(entry.place(), entry.group(), without(now, entry.members()), false));
        }
        changes.removeIf(change -> change.users().isEmpty());
        return changes;
    }

    private static List<String> without(List<String> users, List<String> others) {
        return users.stream()
                .filter(Predicate.not(Set.copyOf(others)::contains))
                .toList();
    }
}
