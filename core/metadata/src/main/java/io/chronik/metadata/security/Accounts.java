package io.chronik.metadata.security;

import io.chronik.base.Principals;
import java.util.List;
import java.util.Locale;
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
/// @param spellings the keys of `revocations` that are email addresses, by their lower case
public record Accounts(
        PMap<String, PSet<String>> groups, PMap<String, Revocation> revocations, PMap<String, PSet<String>> spellings) {
    public static final Accounts EMPTY = new Accounts(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());
    private static final String USER = KafkaPrincipal.USER_TYPE + ":";

    /// Accounts without revocations, for a client that has read the groups.
    public static Accounts ofGroups(Map<String, List<String>> groups) {
        Accounts accounts = EMPTY;
        for (var group : groups.entrySet())
            accounts = accounts.withMembers(group.getKey(), HashTreePSet.from(group.getValue()));
        return accounts;
    }

    /// Whether a revocation or a DENY ACL of one name covers the other. Providers pass on an email address as it was
    /// typed, so its case is ignored. Other names can be ids, in which it matters.
    public static boolean isSameUser(String one, String other) {
        return one.equals(other) || (isAddress(one) && lowerCase(one).equals(lowerCase(other)));
    }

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
            return claimed.size() > (Principals.hasUnknownGroups(principal) ? 1 : 0)
                    || !groupsOf(principal.getName()).isEmpty();
        return (claimed.contains(group) && !group.equals(Principals.UNKNOWN_GROUPS))
                || membersOf(group).contains(principal.getName());
    }

    /// Whether a DENY ACL for `name` applies to `principal`, besides one for exactly its own name or for all users.
    public boolean isDeniedAs(KafkaPrincipal principal, String name) {
        if (!isUser(principal)) return false;
        String user = principal.getName();
        if (!name.startsWith(Principals.GROUP))
            return name.startsWith(USER) && isAddress(user) && isSameUser(user, name.substring(USER.length()));
        if (Principals.hasUnknownGroups(principal) || isMember(principal, name)) return true;
        if (!isAddress(user) && !name.startsWith(Principals.GROUP + "/")) return false;
        return Principals.groups(principal).stream().anyMatch(group -> denyCovers(name, group))
                || groups.entrySet().stream()
                        .anyMatch(group -> denyCovers(name, group.getKey()) && lists(group.getValue(), user));
    }

    /// Visits all members if `user` is an email address.
    private static boolean lists(Set<String> members, String user) {
        return members.contains(user)
                || (isAddress(user) && members.stream().anyMatch(other -> isSameUser(user, other)));
    }

    /// Whether a DENY ACL for `name` applies to the members of `group`. That of a path such as Keycloak's `/staff`
    /// also covers `/staff/temps`, whose members' tokens do not name the parent.
    public static boolean denyCovers(String name, String group) {
        String own = Principals.GROUP + group;
        return name.equals(own)
                || name.equals(Principals.GROUP + "*")
                || (name.startsWith(Principals.GROUP + "/") && own.startsWith(name + "/"));
    }

    /// What is stored for exactly this name.
    public Revocation revocationOf(String user) {
        return revocations.getOrDefault(user, Revocation.NONE);
    }

    /// The names with a stored revocation that [cover][#isSameUser] `user`.
    public Set<String> revokedSpellingsOf(String user) {
        if (isAddress(user)) return spellings.getOrDefault(lowerCase(user), HashTreePSet.empty());
        return revocations.containsKey(user) ? Set.of(user) : Set.of();
    }

    /// What applies to the credentials of `user`: its own revocation, and those of its other spellings.
    public Revocation effectiveRevocationOf(String user) {
        Revocation all = revocationOf(user);
        if (!isAddress(user)) return all;
        for (String spelling : revokedSpellingsOf(user)) all = all.and(revocationOf(spelling));
        return all;
    }

    public boolean isBlocked(KafkaPrincipal principal) {
        return !revocations.isEmpty()
                && isUser(principal)
                && effectiveRevocationOf(principal.getName()).isBlocked();
    }

    public Accounts withMembers(String group, PSet<String> members) {
        return new Accounts(
                members.isEmpty() ? groups.minus(group) : groups.plus(group, members), revocations, spellings);
    }

    public Accounts withRevocation(String user, Revocation revocation) {
        PSet<String> known = spellings.getOrDefault(lowerCase(user), HashTreePSet.empty());
        return new Accounts(
                groups,
                revocations.plus(user, revocation),
                isAddress(user) ? spellings.plus(lowerCase(user), known.plus(user)) : spellings);
    }

    public static boolean isAddress(String user) {
        return user.indexOf('@') >= 0;
    }

    private static String lowerCase(String user) {
        return user.toLowerCase(Locale.ROOT);
    }

    private static boolean isUser(KafkaPrincipal principal) {
        return principal.getPrincipalType().equals(KafkaPrincipal.USER_TYPE);
    }
}
