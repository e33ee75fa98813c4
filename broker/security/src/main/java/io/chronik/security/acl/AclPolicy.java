package io.chronik.security.acl;

import io.chronik.base.Principals;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.AclHost;
import io.chronik.metadata.security.SecurityMode;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// The ACLs and the settings that go with them. This class explains a decision by naming the ACL behind it, for the
/// audit log and the CLI. Requests are authorized by [AclAuthorizer], which is faster and reaches the same
/// decisions.
///
/// @param superUsers principals as `Type:name` that are allowed everything
/// @param allowIfNoAcl the decision for a resource that no ACL matches (`allow.everyone.if.no.acl.found`)
public record AclPolicy(Collection<AclBinding> acls, Set<String> superUsers, boolean allowIfNoAcl, Accounts accounts) {
    private static final String ANY = "*";
    private static final String ANY_USER = KafkaPrincipal.USER_TYPE + ":" + ANY;
    /// Part of no topic's name, so that only wildcards and prefixes match it.
    static final String UNNAMED = "\0";

    private static final Set<AclOperation> IMPLY_DESCRIBE =
            Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER);

    /// A policy for principals that carry all their groups.
    public AclPolicy(Collection<AclBinding> acls, Set<String> superUsers, boolean allowIfNoAcl) {
        this(acls, superUsers, allowIfNoAcl, Accounts.EMPTY);
    }

    /// A decision, and the ACL or setting that caused it.
    public record Verdict(boolean allowed, String rule) {}

    /// Parses a list of principals. They are separated by semicolons, because distinguished names contain commas.
    public static Set<String> principals(String text) {
        Set<String> principals = new LinkedHashSet<>();
        Arrays.stream(text.split(";"))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .forEach(principals::add);
        return principals;
    }

    /// Whether the value `security` of `chronik.security` enables authorization. ACLs and super users are enough to
    /// keep it enabled, so deleting the last user does not open the cluster again.
    public boolean enablesAuthorization(String security, boolean hasUsers) {
        return !security.equals(SecurityMode.OFF) && (hasUsers || !acls.isEmpty() || !superUsers.isEmpty());
    }

    /// Decides whether `principal`, connecting from `host`, may perform `operation` on a resource. Scans all ACLs.
    public Verdict decide(
            KafkaPrincipal principal, String host, AclOperation operation, ResourceType type, String name) {
        return decide(acls, principal, host, operation, type, name);
    }

    /// `candidates` must include all ACLs that match the resource.
    Verdict decide(
            Collection<AclBinding> candidates,
            KafkaPrincipal principal,
            String host,
            AclOperation operation,
            ResourceType type,
            String name) {
        if (accounts.isBlocked(principal)) return new Verdict(false, "the user is revoked");
        Optional<String> superUser = superUserEntry(principal);
        if (superUser.isPresent())
            return new Verdict(
                    true,
                    "super.users"
                            + superUser
                                    .filter(entry -> entry.startsWith(Principals.GROUP))
                                    .map(group -> " has " + group)
                                    .orElse(""));
        Predicate<AccessControlEntry> who = entriesOf(principal);
        @Nullable AclBinding allowing = null;
        boolean anyAclMatches = false;
        for (AclBinding acl : candidates) {
            if (!matches(acl.pattern(), type, name)) continue;
            anyAclMatches = true;
            if (!appliesTo(acl.entry(), who, host, operation)) continue;
            if (acl.entry().permissionType() == AclPermissionType.DENY) return denial(acl, principal);
            allowing = acl;
        }
        if (allowing != null) return new Verdict(true, text(allowing));
        if (anyAclMatches) return new Verdict(false, "no ACL allows it");
        return allowIfNoAcl
                ? new Verdict(true, "allow.everyone.if.no.acl.found")
                : new Verdict(false, "no ACL matches the resource");
    }

    private static Verdict denial(AclBinding acl, KafkaPrincipal principal) {
        boolean isAssumed = Principals.hasUnknownGroups(principal)
                && acl.entry().principal().startsWith(Principals.GROUP);
        return new Verdict(
                false, text(acl) + (isAssumed ? ", and the identity provider left out the user's groups" : ""));
    }

    /// Decides whether `operation` is allowed on any possible resource of `type`, by trying a name for each ALLOW.
    Verdict decideAny(KafkaPrincipal principal, String host, AclOperation operation, ResourceType type) {
        return decideAny(principal, host, operation, type, name -> decide(principal, host, operation, type, name));
    }

    Verdict decideAny(
            KafkaPrincipal principal,
            String host,
            AclOperation operation,
            ResourceType type,
            Function<String, Verdict> decide) {
        Predicate<AccessControlEntry> who = entriesOf(principal);
        Verdict unnamed = decide.apply(UNNAMED);
        if (unnamed.allowed()) return unnamed;
        Verdict denial = new Verdict(false, "no ACL allows it");
        for (AclBinding acl : acls) {
            if (acl.pattern().resourceType() != type
                    || acl.entry().permissionType() != AclPermissionType.ALLOW
                    || !appliesTo(acl.entry(), who, host, operation)) continue;
            String name = acl.pattern().name();
            boolean isOneName = acl.pattern().patternType() == PatternType.LITERAL;
            Verdict verdict = decide.apply(!isOneName ? name + UNNAMED : name.equals(ANY) ? UNNAMED : name);
            if (verdict.allowed()) return verdict;
            denial = verdict;
        }
        return denial;
    }

    /// The entry of `super.users` that names the user or one of its groups.
    public Optional<String> superUserEntry(KafkaPrincipal principal) {
        if (superUsers.contains(principal.toString())) return Optional.of(principal.toString());
        for (String entry : superUsers) {
            // As `User:*` makes nobody a super user.
            if (!entry.equals(Principals.GROUP + ANY) && accounts.isMember(principal, entry)) return Optional.of(entry);
        }
        return Optional.empty();
    }

    /// Matches the ACLs that apply to `principal`, whatever their operation and host.
    public Predicate<AccessControlEntry> entriesOf(KafkaPrincipal principal) {
        String own = principal.toString();
        return entry -> entry.principal().equals(own)
                || entry.principal().equals(ANY_USER)
                || (entry.permissionType() == AclPermissionType.DENY
                        ? accounts.isDeniedAs(principal, entry.principal())
                        : accounts.isMember(principal, entry.principal()));
    }

    boolean deniesEmailAddresses() {
        return acls.stream()
                .map(AclBinding::entry)
                .anyMatch(entry ->
                        entry.permissionType() == AclPermissionType.DENY && Accounts.isAddress(entry.principal()));
    }

    boolean namesGroups() {
        return Stream.concat(
                        superUsers.stream(),
                        acls.stream().map(acl -> acl.entry().principal()))
                .anyMatch(name -> name.startsWith(Principals.GROUP));
    }

    private static boolean appliesTo(
            AccessControlEntry entry, Predicate<AccessControlEntry> who, String host, AclOperation operation) {
        return who.test(entry) && covers(entry, operation) && AclHost.matches(entry.host(), host);
    }

    /// Whether an ACL on the resource names `principal`, or all users, and applies to some addresses only.
    public boolean dependsOnHost(String principal, ResourceType type, String name) {
        return acls.stream()
                .filter(acl -> matches(acl.pattern(), type, name))
                .map(AclBinding::entry)
                .filter(entry ->
                        entry.principal().equals(principal) || entry.principal().equals(ANY_USER))
                .anyMatch(entry -> !entry.host().equals(AclHost.ANY));
    }

    static boolean matches(ResourcePattern pattern, ResourceType type, String name) {
        if (pattern.resourceType() != type) return false;
        return pattern.patternType() == PatternType.PREFIXED
                ? name.startsWith(pattern.name())
                : pattern.name().equals(name) || pattern.name().equals(ANY);
    }

    /// Allowing READ, WRITE, DELETE or ALTER implies DESCRIBE. Denying an operation implies nothing else.
    public static boolean covers(AccessControlEntry entry, AclOperation operation) {
        if (entry.operation() == AclOperation.ALL || entry.operation() == operation) return true;
        if (entry.permissionType() == AclPermissionType.DENY) return false;
        return (operation == AclOperation.DESCRIBE && IMPLY_DESCRIBE.contains(entry.operation()))
                || (operation == AclOperation.DESCRIBE_CONFIGS && entry.operation() == AclOperation.ALTER_CONFIGS);
    }

    /// Formats an ACL, for example as `ALLOW User:ann READ on PREFIXED TOPIC orders- from *`.
    public static String text(AclBinding acl) {
        return acl.entry().permissionType() + " " + acl.entry().principal() + " "
                + acl.entry().operation() + " on " + acl.pattern().patternType() + " "
                + acl.pattern().resourceType() + " " + acl.pattern().name() + " from "
                + acl.entry().host();
    }
}
