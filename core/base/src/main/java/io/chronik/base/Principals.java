package io.chronik.base;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.jspecify.annotations.Nullable;

/// Principals with the groups that an identity provider has claimed for them. Such a principal prints as its user, but
/// equals only one with the same groups, so no cache serves it what it has decided for other groups. The members that
/// the cluster lists are not part of a principal, and apply at once.
public final class Principals {
    /// The start of a group's name in ACLs, in `super.users`, and as the user of a quota.
    public static final String GROUP = "Group:";

    /// Stands in for the groups of a user whose credential does not say what they are. It gets no group's ALLOW ACLs,
    /// and every group's DENY ACLs.
    public static final String UNKNOWN_GROUPS = "(unknown)";

    /// An encoded principal must fit a client id, and the value of a setting.
    static final int MAX_ENCODED_LENGTH = 30_000;

    private static final String ENCODED = "Member:";

    private static final class Member extends KafkaPrincipal {
        private final Set<String> groups;
        private final String encoded;

        Member(String name, Set<String> groups, String encoded, boolean isToken) {
            super(USER_TYPE, name, isToken);
            this.groups = groups;
            this.encoded = encoded;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other
                    || (other instanceof Member that && getName().equals(that.getName()) && groups.equals(that.groups));
        }

        @Override
        public int hashCode() {
            return getName().hashCode();
        }
    }

    private Principals() {}

    public static KafkaPrincipal user(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    /// `groups` are names without [#GROUP].
    ///
    /// @throws IllegalArgumentException if there are too many. To leave one out would escape its DENY rules.
    public static KafkaPrincipal user(String name, Collection<String> groups) {
        if (groups.isEmpty()) return user(name);
        Member member = member(name, groups);
        if (member.encoded.length() > MAX_ENCODED_LENGTH)
            throw new IllegalArgumentException(groups.size() + " groups are too many: their names take more than "
                    + MAX_ENCODED_LENGTH + " bytes when compressed. Let the provider send only those that ACLs use");
        return member;
    }

    /// Like [#user(String, Collection)] without its limit, for groups that were accepted before, or are only shown.
    public static KafkaPrincipal withGroups(KafkaPrincipal user, Collection<String> groups) {
        return groups.isEmpty() ? withoutGroups(user) : member(user.getName(), groups);
    }

    /// The claimed groups, sorted.
    public static Set<String> groups(KafkaPrincipal principal) {
        return principal instanceof Member member ? member.groups : Set.of();
    }

    public static boolean hasUnknownGroups(KafkaPrincipal principal) {
        return groups(principal).contains(UNKNOWN_GROUPS);
    }

    /// The principal without its groups, for asking whether two principals are the same user.
    public static KafkaPrincipal withoutGroups(KafkaPrincipal principal) {
        return principal instanceof Member ? user(principal.getName()) : principal;
    }

    /// The same principal, marked as one that cannot create delegation tokens.
    public static KafkaPrincipal ofToken(KafkaPrincipal owner) {
        return owner instanceof Member member
                ? new Member(member.getName(), member.groups, member.encoded, true)
                : new KafkaPrincipal(owner.getPrincipalType(), owner.getName(), true);
    }

    /// `Type:name`, or with groups a compressed form in Base64.
    public static String encode(KafkaPrincipal principal) {
        if (principal instanceof Member member) return member.encoded;
        // The owner of a delegation token can have any type, and must not pass for a user with groups.
        return principal.toString().startsWith(ENCODED) ? "Not" + principal : principal.toString();
    }

    /// Only for text that a node has encoded, because it can claim any group.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static KafkaPrincipal decode(String text) {
        if (!text.startsWith(ENCODED)) return SecurityUtils.parseKafkaPrincipal(text);
        byte[] bytes = Base64.getDecoder().decode(text.substring(ENCODED.length()));
        try (var in = new DataInputStream(
                new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
            String name = in.readUTF();
            Set<String> groups = new LinkedHashSet<>();
            for (int left = in.readInt(); left > 0; left--) groups.add(in.readUTF());
            return new Member(name, Collections.unmodifiableSet(groups), text, false);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed principal", e);
        }
    }

    private static Member member(String name, Collection<String> groups) {
        Set<String> sorted = Collections.unmodifiableSet(new LinkedHashSet<>(new TreeSet<>(groups)));
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            out.writeUTF(name);
            out.writeInt(sorted.size());
            for (String group : sorted) out.writeUTF(group);
        } catch (IOException e) {
            throw new IllegalArgumentException("the name of the user or of a group is too long", e);
        }
        return new Member(name, sorted, ENCODED + Base64.getEncoder().encodeToString(bytes.toByteArray()), false);
    }
}
