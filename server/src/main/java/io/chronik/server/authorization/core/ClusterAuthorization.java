package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.core.RecordAuthorization.each;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.Permission;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import io.chronik.server.authorization.ResourcePermission;
import io.chronik.server.net.ClientConnection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/// The permissions that cluster-wide requests and FindCoordinator require.
final class ClusterAuthorization {
    private static final Permission DESCRIBE_TRANSACTION =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Permission CREATE_TOKENS = Permission.of(ResourceType.USER, AclOperation.CREATE_TOKENS);
    private static final Permission DESCRIBE_TOKENS = Permission.of(ResourceType.USER, AclOperation.DESCRIBE_TOKENS);
    private static final Permission DESCRIBE_TOKEN =
            Permission.of(ResourceType.DELEGATION_TOKEN, AclOperation.DESCRIBE);

    private ClusterAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                // Nobody is known before them.
                ApiAuthorization.of(ApiKeys.API_VERSIONS),
                ApiAuthorization.of(ApiKeys.SASL_HANDSHAKE),
                ApiAuthorization.of(ApiKeys.SASL_AUTHENTICATE),
                findCoordinator(),
                needing(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_LOG_DIRS),
                needing(AclOperation.DESCRIBE, ApiKeys.LIST_PARTITION_REASSIGNMENTS),
                needing(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_QUORUM),
                needing(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_ACLS),
                needing(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS),
                needing(AclOperation.DESCRIBE_CONFIGS, ApiKeys.DESCRIBE_CLIENT_QUOTAS),
                changing(AclOperation.ALTER_CONFIGS, ApiKeys.ALTER_CLIENT_QUOTAS),
                changing(AclOperation.ALTER, ApiKeys.ALTER_PARTITION_REASSIGNMENTS),
                changing(AclOperation.ALTER, ApiKeys.ELECT_LEADERS),
                changing(AclOperation.ALTER, ApiKeys.UPDATE_FEATURES),
                changing(AclOperation.ALTER, ApiKeys.UNREGISTER_BROKER),
                changing(AclOperation.ALTER, ApiKeys.ADD_RAFT_VOTER),
                changing(AclOperation.ALTER, ApiKeys.REMOVE_RAFT_VOTER),
                changing(AclOperation.ALTER, ApiKeys.CREATE_ACLS),
                changing(AclOperation.ALTER, ApiKeys.DELETE_ACLS),
                changing(AclOperation.ALTER, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS),
                createToken(),
                describeTokens(),
                // A token is renewed and ended by those whom it names, whatever rules say.
                ApiAuthorization.of(ApiKeys.RENEW_DELEGATION_TOKEN),
                ApiAuthorization.of(ApiKeys.EXPIRE_DELEGATION_TOKEN));
    }

    static ApiAuthorization<ApiMessage, ApiMessage> needing(AclOperation operation, ApiKeys api) {
        Permission right = Permission.ofCluster(operation);
        return ApiAuthorization.of(api, PermissionCheck.wholeRequest(right, _ -> right.onCluster()));
    }

    private static ApiAuthorization<ApiMessage, ApiMessage> changing(AclOperation operation, ApiKeys api) {
        return new ApiAuthorization<>(api, true, needing(operation, api).steps());
    }

    private static ApiAuthorization<FindCoordinatorRequestData, FindCoordinatorResponseData> findCoordinator() {
        List<Requirement> needs = List.of(
                new Requirement(GroupAuthorization.DESCRIBE, WhenDenied.REJECT_PART),
                new Requirement(DESCRIBE_TRANSACTION, WhenDenied.REJECT_PART));
        return ApiAuthorization.of(ApiKeys.FIND_COORDINATOR, new PermissionCheck<>(needs, passage -> {
            byte type = passage.data().keyType();
            if (passage.version() < FindCoordinatorRequest.MIN_BATCHED_VERSION) {
                ResourcePermission ask = keyOf(type, passage.data().key());
                if (ask != null && !passage.permissions().authorize(ask))
                    passage.reject(ask.permission().deniedError());
                return;
            }
            List<String> keys = passage.data().coordinatorKeys();
            List<Rejected<String>> refused = PermissionCheck.removeDenied(keys, (key, _) -> keyOf(type, key), passage);
            if (refused.isEmpty()) return;
            passage.restoreOnFailure(() -> refused.forEach(one -> keys.add(one.part())));
            if (keys.isEmpty()) passage.skipHandler();
            passage.editResponse(answer -> answer.setCoordinators(concat(
                    answer.coordinators(),
                    each(
                            refused,
                            (key, error) -> new Coordinator()
                                    .setKey(key)
                                    .setErrorCode(error.code())
                                    .setNodeId(-1)
                                    .setHost("")
                                    .setPort(-1)))));
        }));
    }

    private static @Nullable ResourcePermission keyOf(byte type, String key) {
        if (type == CoordinatorType.GROUP.id()) return GroupAuthorization.DESCRIBE.on(key);
        return type == CoordinatorType.TRANSACTION.id() ? DESCRIBE_TRANSACTION.on(key) : null;
    }

    /// Any user may create a token for themselves. The handler rejects clients that are anonymous or authenticated
    /// with a token.
    private static ApiAuthorization<CreateDelegationTokenRequestData, ApiMessage> createToken() {
        return ApiAuthorization.changing(
                ApiKeys.CREATE_DELEGATION_TOKEN, PermissionCheck.wholeRequest(CREATE_TOKENS, passage -> {
                    String owner = passage.data().ownerPrincipalName();
                    if (owner == null || owner.isEmpty() || !mayHaveTokens(passage.connection())) return null;
                    KafkaPrincipal named = new KafkaPrincipal(passage.data().ownerPrincipalType(), owner);
                    return named.equals(passage.permissions().principal()) ? null : CREATE_TOKENS.on(named.toString());
                }));
    }

    private static boolean mayHaveTokens(ClientConnection connection) {
        return connection.protocol() != SecurityProtocol.PLAINTEXT
                && !connection.principal().equals(KafkaPrincipal.ANONYMOUS)
                && !connection.principal().tokenAuthenticated();
    }

    private static ApiAuthorization<ApiMessage, DescribeDelegationTokenResponseData> describeTokens() {
        List<Requirement> needs = List.of(
                new Requirement(DESCRIBE_TOKENS, WhenDenied.OMIT), new Requirement(DESCRIBE_TOKEN, WhenDenied.OMIT));
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                new PermissionCheck<>(
                        needs,
                        passage -> passage.editResponse(answer -> answer.setTokens(answer.tokens().stream()
                                .filter(token -> maySee(passage.permissions(), token))
                                .toList()))));
    }

    /// A token is visible to its owner, requester and renewers, and to principals with a permission on the token or
    /// on its owner.
    private static boolean maySee(ClientPermissions access, DescribedDelegationToken token) {
        KafkaPrincipal owner = new KafkaPrincipal(token.principalType(), token.principalName());
        KafkaPrincipal who = access.principal();
        return who.equals(owner)
                || who.equals(
                        new KafkaPrincipal(token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName()))
                || token.renewers().stream()
                        .anyMatch(renewer ->
                                who.equals(new KafkaPrincipal(renewer.principalType(), renewer.principalName())))
                || access.isAllowed(DESCRIBE_TOKENS.on(owner.toString()))
                || access.isAllowed(DESCRIBE_TOKEN.on(token.tokenId()));
    }
}
