package io.chronik.admin.security;

import io.chronik.base.Principals;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The names of users and groups, which people write with or without `User:` and `Group:`.
public final class PrincipalNames {
    public static final String USER = "User:";

    private PrincipalNames() {}

    public static String user(String written) {
        if (written.startsWith(Principals.GROUP)) throw new Failure(written + " is a group, but a user is needed here");
        return without(USER, written);
    }

    /// The text that [#user] reads as `name`. Kafka's tools create SCRAM users whose names look like principals.
    public static String written(String name) {
        return name.startsWith(USER) || name.startsWith(Principals.GROUP) ? USER + name : name;
    }

    public static List<String> users(List<String> written) {
        return written.stream().map(PrincipalNames::user).distinct().toList();
    }

    public static String group(String written) {
        return without(Principals.GROUP, written);
    }

    /// The groups that list `user` as a member, sorted.
    public static List<String> groupsOf(String user, Map<String, List<String>> members) {
        return members.entrySet().stream()
                .filter(group -> group.getValue().contains(user))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /// The principals that name a member of `groups`, apart from `User:*`.
    public static Set<String> naming(String user, Collection<String> groups) {
        Set<String> principals = new HashSet<>(Set.of(USER + user));
        groups.forEach(group -> principals.add(Principals.GROUP + group));
        if (!groups.isEmpty()) principals.add(Principals.GROUP + "*");
        return principals;
    }

    private static String without(String type, String written) {
        String name = written.startsWith(type) ? written.substring(type.length()) : written;
        if (name.isBlank() || name.equals("*"))
            throw new Failure("'" + written + "' is not the name of one user or group");
        return name;
    }
}
