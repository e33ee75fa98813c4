package io.chronik.metadata.controller.security;

import static java.util.stream.Collectors.joining;

import io.chronik.base.Principals;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.Revocation;
import io.chronik.metadata.security.SecurityImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Changes the members of groups, and revokes users. Each change can be repeated safely. Times are in milliseconds
/// since the epoch.
public final class AccountChanges {
    static final int MAX_NAME_LENGTH = 1_024;
    private static final long CLOCK_SKEW_MS = 300_000;
    private static final String USER = KafkaPrincipal.USER_TYPE + ":";

    private AccountChanges() {}

    public static String revoked(String user) {
        return "The user " + user
                + " is revoked. An administrator can undo that with `chronik security user reinstate`.";
    }

    public static List<Command> alterGroup(
            SecurityImage image, String group, List<String> added, List<String> removed) {
        checkName("group", group);
        Set<String> leaving = new LinkedHashSet<>(removed);
        for (String user : added) {
            checkUser(user);
            if (leaving.contains(user))
                throw new InvalidRequestException("The user " + user + " cannot be both added and removed.");
            if (image.accounts().effectiveRevocationOf(user).isBlocked())
                throw new InvalidRequestException(revoked(user));
        }
        Set<String> members = image.accounts().membersOf(group);
        leaving.retainAll(members);
        List<String> joining = added.stream()
                .distinct()
                .filter(user -> !members.contains(user))
                .toList();
        if (joining.isEmpty() && leaving.isEmpty()) return List.of();
        return List.of(new SecurityCommand.SetMembers(group, joining, List.copyOf(leaving)));
    }

    /// DENY ACLs stay, and so do the memberships through which one applies. A token that the user has requested for
    /// someone else ends too, since the user knows its password.
    public static List<Command> revoke(SecurityImage image, String user, long nowMs) {
        // Kafka's tools create SCRAM users with names such as `User:ann`.
        if (!user.contains(":") || image.credentialsOf(user).isEmpty()) checkUser(user);
        Predicate<String> isUser = name -> Accounts.isSameUser(user, name);
        Revocation before = image.accounts().revocationOf(user);
        List<Command> commands = new ArrayList<>();
        commands.add(new SecurityCommand.SetRevocation(
                user,
                new Revocation(
                        true,
                        Math.max(nowMs, before.revokedMs()),
                        Math.max(nowMs, before.certificatesBeforeMs()),
                        before.loginEpoch() + 1)));
        commands.addAll(endCredentials(image, user));
        new TreeMap<>(image.accounts().groups()).forEach((group, members) -> {
            List<String> leaving = sorted(members, isUser);
            if (!leaving.isEmpty() && !isDenied(image, group))
                commands.add(new SecurityCommand.SetMembers(group, List.of(), leaving));
        });
        List<AclBinding> allowing = image.acls().stream()
                .filter(acl -> isPrincipal(user, acl.entry().principal()))
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                .sorted(Comparator.comparing(AclBinding::toString))
                .toList();
        commands.addAll(SecurityCommand.ofAcls(allowing, SecurityCommand.RemoveAcls::new));
        return commands;
    }

    /// Removes the passwords, logins and delegation tokens of `user`.
    public static List<Command> endCredentials(SecurityImage image, String user) {
        Predicate<String> isUser = name -> Accounts.isSameUser(user, name);
        List<Command> commands = new ArrayList<>();
        for (String name : sorted(image.credentials().keySet(), isUser)) {
            for (var mechanism : new TreeSet<>(image.credentialsOf(name).keySet()))
                commands.add(new SecurityCommand.RemoveCredential(name, mechanism));
        }
        commands.addAll(LoginChanges.remove(image.logins().values().stream()
                .filter(login -> isUser.test(login.user().getName()))
                .toList()));
        for (DelegationToken token : image.tokens().values()) {
            if (isPrincipal(user, token.owner().toString())
                    || isPrincipal(user, token.requester().toString()))
                commands.add(new SecurityCommand.RemoveToken(token.id()));
        }
        return commands;
    }

    private static boolean isPrincipal(String user, String text) {
        return text.startsWith(USER) && Accounts.isSameUser(user, text.substring(USER.length()));
    }

    /// Whether some DENY ACL applies to the members of `group`.
    public static boolean isDenied(SecurityImage image, String group) {
        return image.acls().stream()
                .map(AclBinding::entry)
                .anyMatch(entry -> entry.permissionType() == AclPermissionType.DENY
                        && Accounts.denyCovers(entry.principal(), group));
    }

    private static List<String> sorted(Set<String> names, Predicate<String> wanted) {
        return names.stream().filter(wanted).sorted().toList();
    }

    /// A time of revocation that a wrong clock has put into the future becomes the present.
    public static List<Command> reinstate(SecurityImage image, String user, long nowMs) {
        List<Command> commands = new ArrayList<>();
        for (String name : new TreeSet<>(image.accounts().revokedSpellingsOf(user))) {
            Revocation before = image.accounts().revocationOf(name);
            if (before.revokedMs() == Revocation.NONE.revokedMs()) continue;
            commands.add(new SecurityCommand.SetRevocation(
                    name,
                    new Revocation(
                            false,
                            Math.min(nowMs, before.revokedMs()),
                            Math.min(nowMs, before.certificatesBeforeMs()),
                            before.loginEpoch())));
        }
        if (commands.isEmpty()) throw new ResourceNotFoundException("The user " + user + " is not revoked.");
        return commands;
    }

    public static List<Command> revokeCertificates(SecurityImage image, String user, long beforeMs, long nowMs) {
        checkUser(user);
        if (beforeMs > nowMs + CLOCK_SKEW_MS)
            throw new InvalidRequestException(
                    "Certificates cannot be revoked up to a time in the future. Check the clocks.");
        Revocation before = image.accounts().revocationOf(user);
        if (beforeMs <= before.certificatesBeforeMs()) return List.of();
        return List.of(new SecurityCommand.SetRevocation(
                user, new Revocation(before.isBlocked(), before.revokedMs(), beforeMs, before.loginEpoch())));
    }

    private static void checkUser(String user) {
        checkName("user", user);
        if (user.equals(KafkaPrincipal.ANONYMOUS.getName()))
            throw new InvalidRequestException("ANONYMOUS is not a user. Change the ACLs of User:ANONYMOUS instead.");
    }

    private static void checkName(String kind, String name) {
        if (name.isBlank() || name.length() > MAX_NAME_LENGTH)
            throw new InvalidRequestException(
                    "The name of a " + kind + " must have 1 to " + MAX_NAME_LENGTH + " characters.");
        if (name.equals("*") || name.startsWith(Principals.GROUP) || name.startsWith(USER))
            throw new InvalidRequestException(
                    "'" + name + "' is not the name of a " + kind + ": it cannot be * or start with User: or Group:.");
    }
}
