package io.chronik.security.identity;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.base.Principals;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.security.AccountChanges;
import io.chronik.metadata.security.Accounts;
import io.chronik.metadata.security.Login;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.identity.IdentityRequest;
import io.chronik.protocol.identity.IdentityRequest.AlterUserGroup;
import io.chronik.protocol.identity.IdentityRequest.DescribeDirectory;
import io.chronik.protocol.identity.IdentityRequest.DescribeIdentity;
import io.chronik.protocol.identity.IdentityRequest.ListLogins;
import io.chronik.protocol.identity.IdentityRequest.ReinstateUser;
import io.chronik.protocol.identity.IdentityRequest.RevokeCertificates;
import io.chronik.protocol.identity.IdentityRequest.RevokeLogins;
import io.chronik.protocol.identity.IdentityRequest.RevokeUser;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.security.api.SecurityChanges;
import io.chronik.server.feature.ClusterContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Serves the clients' requests about groups, logins and revoked users, on whichever node receives them.
///
/// @param isInJaas whether a listener's JAAS configuration has a password for a user
public record IdentityService(
        ClusterContext cluster, LoginStore logins, Optional<String> providerPrefix, Predicate<String> isInJaas)
        implements ExtensionService<IdentityRequest, IdentityResponse> {
    private static final ResourcePermission DESCRIBE =
            Permission.ofCluster(AclOperation.DESCRIBE).onCluster();
    private static final ResourcePermission ALTER =
            Permission.ofCluster(AclOperation.ALTER).onCluster();

    @Override
    public Extension<IdentityRequest, IdentityResponse> extension() {
        return IdentityRequest.extension();
    }

    @Override
    public void authorize(IdentityRequest request, ClientPermissions permissions) {
        switch (request) {
            case DescribeIdentity(var user) -> {
                if (user.isPresent() && !isSender(user.get(), permissions))
                    ExtensionService.require(permissions, DESCRIBE);
            }
            case DescribeDirectory _ -> ExtensionService.require(permissions, DESCRIBE);
            case ListLogins _ -> {}
            case RevokeLogins(var ids, var user) -> {
                boolean areOwn = user.stream().allMatch(name -> isSender(name, permissions))
                        && ids.stream()
                                .allMatch(id -> logins.find(id)
                                        .filter(login -> isSender(login.user().getName(), permissions))
                                        .isPresent());
                if (!areOwn) ExtensionService.require(permissions, ALTER);
            }
            case AlterUserGroup _, RevokeUser _, ReinstateUser _, RevokeCertificates _ ->
                ExtensionService.require(permissions, ALTER);
        }
    }

    private static boolean isSender(String user, ClientPermissions permissions) {
        return Principals.withoutGroups(permissions.principal()).equals(Principals.user(user));
    }

    @Override
    public IdentityResponse handle(IdentityRequest request, ClientPermissions permissions) {
        logins.catchUp();
        ClusterImage image = cluster.metadata().image();
        return switch (request) {
            case DescribeIdentity(var user) ->
                IdentityViews.identity(
                        user.filter(name -> !isSender(name, permissions))
                                .map(this::asLastSeen)
                                .orElse(permissions.principal()),
                        stateOf(image));
            case DescribeDirectory _ -> IdentityViews.directory(image.security().accounts(), providerPrefix);
            case ListLogins _ -> {
                boolean seesAll = permissions.isAllowed(DESCRIBE);
                yield IdentityViews.logins(logins.all().stream()
                        .filter(login -> seesAll || isSender(login.user().getName(), permissions))
                        .toList());
            }
            case RevokeLogins revoke -> revoke(revoke);
            case RevokeUser revoke -> revoke(revoke, image, permissions);
            case AlterUserGroup _ -> submit(request, "A user group");
            case ReinstateUser _, RevokeCertificates _ -> submit(request, "A revocation");
        };
    }

    private KafkaPrincipal asLastSeen(String user) {
        return logins.all().stream()
                .filter(login -> login.user().getName().equals(user))
                .max(Comparator.comparingLong(Login::issuedMs))
                .map(Login::user)
                .orElse(Principals.user(user));
    }

    private IdentityResponse revoke(RevokeLogins request) {
        // Before that, other nodes have logins that this one cannot end.
        MetadataVersions.require(cluster.metadata().image(), MetadataVersions.IDENTITIES, "A revocation");
        for (String id : request.ids()) {
            if (logins.get(id).isEmpty())
                throw new ResourceNotFoundException(
                        "There is no login with the id " + id + ". `chronik security login list` shows them.");
        }
        List<Login> ended = IdentityViews.selected(logins.all(), request);
        logins.revoke(request);
        return IdentityViews.logins(ended);
    }

    private IdentityResponse revoke(RevokeUser request, ClusterImage image, ClientPermissions permissions) {
        String user = request.user();
        if (Accounts.isSameUser(user, permissions.principal().getName()))
            throw new InvalidRequestException(
                    "You cannot revoke your own user, because you could not undo it. Ask another administrator.");
        boolean hasOtherTokens = cluster.node().config().settings().set().keySet().stream()
                .anyMatch(name -> name.endsWith("sasl.oauthbearer.jwks.endpoint.url"));
        List<Command> commands = AccountChanges.revoke(
                image.security(), user, cluster.node().clock().nowMs());
        if (!request.isDryRun()) submit(request, "A revocation");
        return IdentityViews.revoked(
                commands,
                new LeavingNotes(user, image, stateOf(image), providerPrefix, isInJaas.test(user), hasOtherTokens)
                        .all());
    }

    private IdentityResponse submit(IdentityRequest request, String feature) {
        MetadataVersions.require(cluster.metadata().image(), MetadataVersions.IDENTITIES, feature);
        return IdentityChange.DECISION.await(cluster.metadata(), new IdentityChange.Requested(request));
    }

    private AuthorizationState stateOf(ClusterImage image) {
        return AuthorizationState.of(cluster.node().config().settings(), image);
    }

    @Override
    public List<AdminChange> changes(IdentityRequest request, short errorCode) {
        return switch (request) {
            case DescribeIdentity _, DescribeDirectory _, ListLogins _ -> List.of();
            case AlterUserGroup(var group, var added, var removed) -> {
                AdminChange change = AdminChange.of("group changed", errorCode).with("group", group);
                yield Stream.concat(
                                added.stream().map(user -> change.with("added", user)),
                                removed.stream().map(user -> change.with("removed", user)))
                        .toList();
            }
            case RevokeLogins(var ids, var user) ->
                List.of(AdminChange.of("login revoked", errorCode)
                        .with("user", user.orElse(""))
                        .with("login", ids));
            case RevokeUser(var user, boolean isDryRun) ->
                isDryRun
                        ? List.of()
                        : List.of(AdminChange.of("user revoked", errorCode).with("user", user));
            case ReinstateUser(var user) ->
                List.of(AdminChange.of("user reinstated", errorCode).with("user", user));
            case RevokeCertificates(var user, long beforeMs) ->
                List.of(AdminChange.of("certificates revoked", errorCode)
                        .with("user", user)
                        .with("before", Instant.ofEpochMilli(beforeMs)));
        };
    }

    @Override
    public List<AdminChange> changes(IdentityRequest request, IdentityResponse response) {
        short none = Errors.NONE.code();
        if (request instanceof RevokeLogins && response instanceof IdentityResponse.LoginList(var ended))
            return ended.stream()
                    .map(login -> AdminChange.of("login revoked", none)
                            .with("user", login.user())
                            .with("login", login.id()))
                    .toList();
        List<AdminChange> changes = new ArrayList<>(changes(request, none));
        if (!changes.isEmpty() && response instanceof IdentityResponse.RevokedUser revoked) {
            for (var acl : revoked.acls())
                changes.add(SecurityChanges.acl("ACL deleted", none, CreateAclsRequest.aclCreation(acl.binding())));
        }
        return List.copyOf(changes);
    }
}
