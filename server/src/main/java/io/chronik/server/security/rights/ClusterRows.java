package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.net.ClientConnection;
import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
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
final class ClusterRows {
    private static final Right DESCRIBE_TRANSACTION = Right.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Right CREATE_TOKENS = Right.of(ResourceType.USER, AclOperation.CREATE_TOKENS);
    private static final Right DESCRIBE_TOKENS = Right.of(ResourceType.USER, AclOperation.DESCRIBE_TOKENS);
    private static final Right DESCRIBE_TOKEN = Right.of(ResourceType.DELEGATION_TOKEN, AclOperation.DESCRIBE);

    private ClusterRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(
                // Nobody is known before them.
                Row.of(ApiKeys.API_VERSIONS),
                Row.of(ApiKeys.SASL_HANDSHAKE),
                Row.of(ApiKeys.SASL_AUTHENTICATE),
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
                Row.of(ApiKeys.RENEW_DELEGATION_TOKEN),
                Row.of(ApiKeys.EXPIRE_DELEGATION_TOKEN));
    }

    static Row<ApiMessage, ApiMessage> needing(AclOperation operation, ApiKeys api) {
        Right right = Right.onCluster(operation);
        return Row.of(api, Step.whole(right, _ -> right.onIt()));
    }

    private static Row<ApiMessage, ApiMessage> changing(AclOperation operation, ApiKeys api) {
        return new Row<>(api, true, needing(operation, api).steps());
    }

    private static Row<FindCoordinatorRequestData, FindCoordinatorResponseData> findCoordinator() {
        List<Need> needs = List.of(
                new Need(GroupRows.DESCRIBE, Without.PART_REFUSED),
                new Need(DESCRIBE_TRANSACTION, Without.PART_REFUSED));
        return Row.of(ApiKeys.FIND_COORDINATOR, new Step<>(needs, passage -> {
            byte type = passage.asked().keyType();
            if (passage.version() < FindCoordinatorRequest.MIN_BATCHED_VERSION) {
                Ask ask = keyOf(type, passage.asked().key());
                if (ask != null && !passage.access().may(ask))
                    passage.refuse(ask.right().missing());
                return;
            }
            List<String> keys = passage.asked().coordinatorKeys();
            List<Refused<String>> refused = Step.takeOut(keys, (key, _) -> keyOf(type, key), passage);
            if (refused.isEmpty()) return;
            passage.tookOut(() -> refused.forEach(one -> keys.add(one.part())));
            if (keys.isEmpty()) passage.leftNothing();
            passage.change(answer -> answer.setCoordinators(joined(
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

    private static @Nullable Ask keyOf(byte type, String key) {
        if (type == CoordinatorType.GROUP.id()) return GroupRows.DESCRIBE.on(key);
        return type == CoordinatorType.TRANSACTION.id() ? DESCRIBE_TRANSACTION.on(key) : null;
    }

    /// Any user may create a token for themselves. The handler rejects clients that are anonymous or authenticated
    /// with a token.
    private static Row<CreateDelegationTokenRequestData, ApiMessage> createToken() {
        return Row.changing(ApiKeys.CREATE_DELEGATION_TOKEN, Step.whole(CREATE_TOKENS, passage -> {
            String owner = passage.asked().ownerPrincipalName();
            if (owner == null || owner.isEmpty() || !mayHaveTokens(passage.connection())) return null;
            KafkaPrincipal named = new KafkaPrincipal(passage.asked().ownerPrincipalType(), owner);
            return named.equals(passage.access().who()) ? null : CREATE_TOKENS.on(named.toString());
        }));
    }

    private static boolean mayHaveTokens(ClientConnection connection) {
        return connection.protocol() != SecurityProtocol.PLAINTEXT
                && !connection.principal().equals(KafkaPrincipal.ANONYMOUS)
                && !connection.principal().tokenAuthenticated();
    }

    private static Row<ApiMessage, DescribeDelegationTokenResponseData> describeTokens() {
        List<Need> needs =
                List.of(new Need(DESCRIBE_TOKENS, Without.LEFT_OUT), new Need(DESCRIBE_TOKEN, Without.LEFT_OUT));
        return Row.of(
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                new Step<>(
                        needs,
                        passage -> passage.change(answer -> answer.setTokens(answer.tokens().stream()
                                .filter(token -> maySee(passage.access(), token))
                                .toList()))));
    }

    /// A token is visible to its owner, requester and renewers, and to principals with a permission on the token or
    /// on its owner.
    private static boolean maySee(Access access, DescribedDelegationToken token) {
        KafkaPrincipal owner = new KafkaPrincipal(token.principalType(), token.principalName());
        KafkaPrincipal who = access.who();
        return who.equals(owner)
                || who.equals(
                        new KafkaPrincipal(token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName()))
                || token.renewers().stream()
                        .anyMatch(renewer ->
                                who.equals(new KafkaPrincipal(renewer.principalType(), renewer.principalName())))
                || access.sees(DESCRIBE_TOKENS.on(owner.toString()))
                || access.sees(DESCRIBE_TOKEN.on(token.tokenId()));
    }
}
