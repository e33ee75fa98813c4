package io.chronik.admin.security;

import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.protocol.identity.IdentityResponse.Directory;
import io.chronik.protocol.identity.IdentityResponse.Identity;
import io.chronik.protocol.identity.IdentityResponse.ListedLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Manages user groups, logins and revoked users. Every method blocks, and throws a [Failure] with the node's message.
public final class IdentityAdmin implements AutoCloseable {
    /// The directory of Kafka, and of releases without groups.
    public static final Directory EMPTY_DIRECTORY = new Directory(Map.of(), Map.of(), Optional.empty());

    private static final Cap MEMBERS_PER_REQUEST = Cap.of("admin.members.page", 500, 1);

    private final ExtensionClient client;

    /// `properties` are admin client properties.
    public IdentityAdmin(Map<String, Object> properties) {
        client = new ExtensionClient(properties);
    }

    /// The caller's own identity.
    public Identity identity() {
        return (Identity) send(new IdentityRequest.DescribeIdentity(Optional.empty()));
    }

    /// Fails at a broker that would store an ACL or a quota for a group, and never apply it.
    public void requireGroups() {
        var _ = identity();
    }

    /// Empty if the broker has no groups.
    ///
    /// @param user by default the caller
    public Optional<Identity> findIdentity(Optional<String> user) {
        return ifSupported(new IdentityRequest.DescribeIdentity(user)).map(Identity.class::cast);
    }

    public Directory directory() {
        return ifSupported(new IdentityRequest.DescribeDirectory())
                .map(Directory.class::cast)
                .orElse(EMPTY_DIRECTORY);
    }

    public void addMembers(String group, List<String> users) {
        for (List<String> page : MEMBERS_PER_REQUEST.split(users))
            send(new IdentityRequest.AlterUserGroup(group, page, List.of()));
    }

    public void removeMembers(String group, List<String> users) {
        for (List<String> page : MEMBERS_PER_REQUEST.split(users))
            send(new IdentityRequest.AlterUserGroup(group, List.of(), page));
    }

    public List<ListedLogin> logins() {
        return ((IdentityResponse.LoginList) send(new IdentityRequest.ListLogins())).logins();
    }

    public List<ListedLogin> revokeLogins(List<String> ids, Optional<String> user) {
        return ((IdentityResponse.LoginList) send(new IdentityRequest.RevokeLogins(ids, user))).logins();
    }

    public IdentityResponse.RevokedUser revoke(String user, boolean isDryRun) {
        return (IdentityResponse.RevokedUser) send(new IdentityRequest.RevokeUser(user, isDryRun));
    }

    public void reinstate(String user) {
        send(new IdentityRequest.ReinstateUser(user));
    }

    private Optional<IdentityResponse> ifSupported(IdentityRequest request) {
        try {
            return Optional.of(send(request));
        } catch (Failure e) {
            if (ExtensionClient.isUnsupported(e)) return Optional.empty();
            throw e;
        }
    }

    private IdentityResponse send(IdentityRequest request) {
        return client.send(IdentityRequest.extension(), request);
    }

    @Override
    public void close() {
        client.close();
    }
}
