package io.chronik.protocol.identity;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// The responses to an [IdentityRequest]. Times are in milliseconds since the epoch.
public sealed interface IdentityResponse {
    record Done() implements IdentityResponse {}

    /// @param principal as `User:name`
    /// @param providerGroups those of the sender's credential; for another user, those of its newest login
    /// @param clusterGroups those that list the user as a member
    /// @param superUserAs the entry of `super.users` that names the user or one of its groups
    /// @param acls those of the user, of its groups, and of wildcards
    record Identity(
            String principal,
            List<String> providerGroups,
            List<String> clusterGroups,
            Optional<String> superUserAs,
            boolean isRevoked,
            boolean isAuthorizationEnabled,
            List<Rule> acls)
            implements IdentityResponse {}

    /// @param groups the members of each group that the cluster lists
    /// @param revokedUsers when each blocked user was revoked
    /// @param providerPrefix the start of the names of the identity provider's users; absent without a provider
    record Directory(Map<String, List<String>> groups, Map<String, Long> revokedUsers, Optional<String> providerPrefix)
            implements IdentityResponse {}

    record LoginList(List<ListedLogin> logins) implements IdentityResponse {}

    /// What was removed.
    ///
    /// @param notes sentences about what could bring access back, and what stops working
    record RevokedUser(
            boolean hadPassword,
            int logins,
            int delegationTokens,
            List<String> groups,
            List<Rule> acls,
            List<String> notes)
            implements IdentityResponse {
        /// A client that revokes `other` too leaves this note out.
        public static String similarNameNote(String other) {
            return "The user " + other
                    + " has a similar name, and is not revoked. Revoke it too if it is the same person.";
        }
    }

    /// @param method `sso` or `password`
    /// @param from the address at which it began
    record ListedLogin(
            String id, String user, List<String> groups, String method, String from, long issuedMs, long expiresMs) {}

    /// An ACL.
    record Rule(
            String principal,
            String host,
            AclOperation operation,
            AclPermissionType permission,
            ResourceType resourceType,
            String resourceName,
            PatternType patternType) {
        public static Rule of(AclBinding acl) {
            AccessControlEntry entry = acl.entry();
            ResourcePattern pattern = acl.pattern();
            return new Rule(
                    entry.principal(),
                    entry.host(),
                    entry.operation(),
                    entry.permissionType(),
                    pattern.resourceType(),
                    pattern.name(),
                    pattern.patternType());
        }

        public AclBinding binding() {
            return new AclBinding(
                    new ResourcePattern(resourceType, resourceName, patternType),
                    new AccessControlEntry(principal, host, operation, permission));
        }
    }
}
