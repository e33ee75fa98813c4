package io.chronik.security.api;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.base.Principals;
import io.chronik.net.ClientConnection;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// The permissions that requests about ACLs, users, quotas and delegation tokens require.
public final class SecurityAuthorization {
    private static final Permission CREATE_TOKENS = Permission.of(ResourceType.USER, AclOperation.CREATE_TOKENS);
    private static final Permission DESCRIBE_TOKENS = Permission.of(ResourceType.USER, AclOperation.DESCRIBE_TOKENS);
    private static final Permission DESCRIBE_TOKEN =
            Permission.of(ResourceType.DELEGATION_TOKEN, AclOperation.DESCRIBE);

    private SecurityAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                // These come before the client has a principal.
                ApiAuthorization.of(ApiKeys.SASL_HANDSHAKE),
                ApiAuthorization.of(ApiKeys.SASL_AUTHENTICATE),
                describing(ApiKeys.DESCRIBE_ACLS, AclOperation.DESCRIBE),
                describing(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, AclOperation.DESCRIBE),
                describing(ApiKeys.DESCRIBE_CLIENT_QUOTAS, AclOperation.DESCRIBE_CONFIGS),
                altering(ApiKeys.CREATE_ACLS, AclOperation.ALTER),
                altering(ApiKeys.DELETE_ACLS, AclOperation.ALTER),
                altering(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, AclOperation.ALTER),
                altering(ApiKeys.ALTER_CLIENT_QUOTAS, AclOperation.ALTER_CONFIGS),
                createToken(),
                describeTokens(),
                // The controller allows these to the principals that the token names, regardless of ACLs.
                ApiAuthorization.of(ApiKeys.RENEW_DELEGATION_TOKEN).withChanges(SecurityChanges.READER),
                ApiAuthorization.of(ApiKeys.EXPIRE_DELEGATION_TOKEN).withChanges(SecurityChanges.READER));
    }

    private static ApiAuthorization<?, ?> describing(ApiKeys api, AclOperation onCluster) {
        return ApiAuthorization.of(api, PermissionCheck.onCluster(onCluster));
    }

    private static ApiAuthorization<?, ?> altering(ApiKeys api, AclOperation onCluster) {
        return ApiAuthorization.administrative(api, SecurityChanges.READER, PermissionCheck.onCluster(onCluster));
    }

    /// Any user may create a token for themselves. The handler rejects clients that are anonymous or authenticated
    /// with a token.
    private static ApiAuthorization<CreateDelegationTokenRequestData, ApiMessage> createToken() {
        return ApiAuthorization.administrative(
                ApiKeys.CREATE_DELEGATION_TOKEN,
                SecurityChanges.READER,
                PermissionCheck.wholeRequest(CREATE_TOKENS, request -> {
                    String owner = request.data().ownerPrincipalName();
                    if (owner == null || owner.isEmpty() || !mayHaveTokens(request.connection())) return null;
                    KafkaPrincipal named = new KafkaPrincipal(request.data().ownerPrincipalType(), owner);
                    return named.equals(Principals.withoutGroups(
                                    request.permissions().principal()))
                            ? null
                            : CREATE_TOKENS.on(named.toString());
                }));
    }

    private static boolean mayHaveTokens(ClientConnection connection) {
        return connection.protocol() != SecurityProtocol.PLAINTEXT
                && !connection.principal().equals(KafkaPrincipal.ANONYMOUS)
                && !connection.principal().tokenAuthenticated();
    }

    private static ApiAuthorization<ApiMessage, DescribeDelegationTokenResponseData> describeTokens() {
        List<Requirement> requirements = List.of(
                new Requirement(DESCRIBE_TOKENS, WhenDenied.OMIT), new Requirement(DESCRIBE_TOKEN, WhenDenied.OMIT));
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                new PermissionCheck<>(
                        requirements,
                        request -> request.editResponse(response -> response.setTokens(response.tokens().stream()
                                .filter(token -> maySee(request.permissions(), token))
                                .toList()))));
    }

    /// A token is visible to its owner, requester and renewers, and to principals with a permission on the token or
    /// on its owner.
    private static boolean maySee(ClientPermissions permissions, DescribedDelegationToken token) {
        KafkaPrincipal owner = new KafkaPrincipal(token.principalType(), token.principalName());
        KafkaPrincipal principal = Principals.withoutGroups(permissions.principal());
        return principal.equals(owner)
                || principal.equals(
                        new KafkaPrincipal(token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName()))
                || token.renewers().stream()
                        .anyMatch(renewer ->
                                principal.equals(new KafkaPrincipal(renewer.principalType(), renewer.principalName())))
                || permissions.isAllowed(DESCRIBE_TOKENS.on(owner.toString()))
                || permissions.isAllowed(DESCRIBE_TOKEN.on(token.tokenId()));
    }
}
