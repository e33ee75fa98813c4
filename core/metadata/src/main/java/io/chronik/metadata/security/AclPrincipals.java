package io.chronik.metadata.security;

import io.chronik.base.Principals;

/// Compares the principals of ACLs without knowing the members of groups, which an identity provider can change.
public final class AclPrincipals {
    public static final String ANY_USER = "User:*";
    private static final String ANY_GROUP = Principals.GROUP + "*";

    private AclPrincipals() {}

    /// Whether `wider` certainly applies to every user that `principal` applies to.
    public static boolean includes(String wider, String principal) {
        return wider.equals(principal) || wider.equals(ANY_USER) || (wider.equals(ANY_GROUP) && isGroup(principal));
    }

    /// Whether both can apply to one user.
    public static boolean mayOverlap(String one, String other) {
        return includes(one, other) || includes(other, one) || isGroup(one) || isGroup(other);
    }

    private static boolean isGroup(String principal) {
        return principal.startsWith(Principals.GROUP);
    }
}
