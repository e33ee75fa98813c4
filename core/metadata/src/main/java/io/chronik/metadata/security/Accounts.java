package io.chronik.metadata.security;

import io.chronik.base.Principals;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// What the cluster knows about user names, whichever credential they come from. Immutable.
///
/// @param groups the members by group; none is empty
/// @param revocations by user
public record Accounts(PMap<String, PSet<String>> groups, PMap<String, Revocation> revocations) {
    public static final Accounts EMPTY = new Accounts(HashTreePMap.empty(), HashTreePMap.empty());

    public PSet<String> membersOf(String group) {
        return groups.getOrDefault(group, HashTreePSet.empty());
    }

    /// The groups that list `user`, sorted. Visits all groups.
    public List<String> groupsOf(String user) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().contains(user))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /// Whether `name` is `Group:NAME` for a listed or claimed group of `principal`. `Group:*` stands for any group.
    public boolean isMember(KafkaPrincipal principal, String name) {
        if (!name.startsWith(Principals.GROUP) || !isUser(principal)) return false;
        String group = name.substring(Principals.GROUP.length());
        Set<String> claimed = Principals.groups(principal);
        if (group.equals("*"))
            return !claimed.isEmpty() || !groupsOf(principal.getName()).isEmpty();
        return claimed.contains(group) || membersOf(group).contains(principal.getName());
    }

    public Revocation revocationOf(String user) {
        return revocations.getOrDefault(user, Revocation.NONE);
    }

    public boolean isBlocked(KafkaPrincipal principal) {
        return !revocations.isEmpty()
                && isUser(principal)
                && revocationOf(principal.getName()).isBlocked();
    }

    public Accounts withMembers(String group, PSet<String> members) {
        return new Accounts(members.isEmpty() ? groups.minus(group) : groups.plus(group, members), revocations);
    }

    public Accounts withRevocation(String user, Revocation revocation) {
        return new Accounts(groups, revocations.plus(user, revocation));
    }

    private static boolean isUser(KafkaPrincipal principal) {
        return principal.getPrincipalType().equals(KafkaPrincipal.USER_TYPE);
    }
}
