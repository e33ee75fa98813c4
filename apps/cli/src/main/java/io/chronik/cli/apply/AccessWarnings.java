package io.chronik.cli.apply;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.base.Principals;
import io.chronik.cli.apply.file.DeclaredState;
import io.chronik.cli.apply.file.DeclaredState.AclsEntry;
import io.chronik.cli.apply.file.DeclaredState.MembersEntry;
import io.chronik.cli.apply.file.DeclaredState.TeamEntry;
import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.apply.file.Place;
import io.chronik.protocol.cost.Cost;
import io.chronik.security.acl.AclPolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;

/// Reports where users will have more access than a reader of the files would think. Pure.
record AccessWarnings(Plan plan, DeclaredState manifest, AccessState state) {
    /// @param listed the ACLs that the files ask for
    void run(Set<AclBinding> listed) {
        Set<AclBinding> kept = new HashSet<>(state.policy().acls());
        plan.all(PlannedChange.RemoveAcl.class).forEach(change -> kept.remove(change.acl()));
        removedDenies();
        kept.removeAll(listed);
        unlistedAcls(kept);
        unlistedMemberships();
        usersNamedLikeGroups();
    }

    /// ACLs have no owner, so the file may never have had the DENY that it deletes.
    private void removedDenies() {
        for (PlannedChange.RemoveAcl change : plan.all(PlannedChange.RemoveAcl.class))
            if (isDeny(change.acl()))
                plan.risks()
                        .add(new Risk(
                                change.acl().entry().principal(),
                                Cost.UNCOUNTED,
                                "loses " + AclPolicy.text(change.acl())
                                        + "; if that is another file's, limit the entry with `prefix`",
                                Risk.DENY_REMOVAL));
    }

    private void unlistedAcls(Set<AclBinding> unlisted) {
        Map<String, Place> named = new HashMap<>();
        manifest.all(UserEntry.class).forEach(user -> named.put(PrincipalNames.USER + user.name(), user.place()));
        manifest.all(MembersEntry.class).forEach(group -> named.put(Principals.GROUP + group.group(), group.place()));
        manifest.all(TeamEntry.class).forEach(team -> named.put(Principals.GROUP + team.name(), team.place()));
        List<AclsEntry> entries = manifest.all(AclsEntry.class);
        Map<String, Place> found = new TreeMap<>();
        for (AclBinding acl : unlisted) {
            Place place = entries.stream()
                    .filter(entry -> entry.overlaps(acl))
                    .map(AclsEntry::place)
                    .findFirst()
                    .orElse(named.get(acl.entry().principal()));
            if (place != null) found.put(AclPolicy.text(acl), place);
        }
        found.forEach((acl, place) -> plan.notes().add(place.say(acl + " is not listed, and stays")));
    }

    private void unlistedMemberships() {
        Set<String> listed = listedGroups();
        for (UserEntry user : manifest.all(UserEntry.class))
            for (String group : groupsOf(user.name()))
                if (!listed.contains(group))
                    plan.notes()
                            .add(user.place()
                                    .say("user " + user.name() + " stays in the group " + group
                                            + ", whose members are not listed"));
    }

    /// Users of certificates or PLAIN are unknown here, so only a new DENY, which would deny nobody, is an error.
    private void usersNamedLikeGroups() {
        Set<String> groups = new HashSet<>(state.directory().groups().keySet());
        groups.addAll(listedGroups());
        manifest.all(TeamEntry.class).forEach(team -> groups.add(team.name()));
        Set<String> principals = new HashSet<>();
        groups.forEach(group -> principals.add(Principals.GROUP + group));
        state.policy().acls().forEach(acl -> principals.add(acl.entry().principal()));
        manifest.all(AclsEntry.class).forEach(entry -> principals.add(entry.principal()));
        Set<String> users = new HashSet<>(state.users().keySet());
        manifest.all(UserEntry.class).forEach(user -> users.add(user.name()));
        for (AclsEntry entry : manifest.all(AclsEntry.class)) {
            if (entry.isTyped()) continue;
            String name = entry.principal().substring(PrincipalNames.USER.length());
            if (name.equals("*") || users.contains(name) || !principals.contains(Principals.GROUP + name)) continue;
            String message = "principal " + name + " means a user, but " + name + " is a group; write "
                    + Principals.GROUP + name + " or " + entry.principal();
            if (entry.acls().stream()
                    .anyMatch(acl -> isDeny(acl) && !state.policy().acls().contains(acl)))
                plan.reject(entry.place(), message);
            else plan.notes().add(entry.place().say(message));
        }
    }

    private Set<String> listedGroups() {
        return manifest.all(MembersEntry.class).stream()
                .map(MembersEntry::group)
                .collect(Collectors.toSet());
    }

    private List<String> groupsOf(String user) {
        return PrincipalNames.groupsOf(user, state.directory().groups());
    }

    private static boolean isDeny(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }
}
