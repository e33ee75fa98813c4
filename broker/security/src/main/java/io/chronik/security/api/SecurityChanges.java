package io.chronik.security.api;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// Reads the changes to ACLs, users, quotas and delegation tokens for the audit log.
public final class SecurityChanges implements ChangeReader {
    static final ChangeReader READER = new SecurityChanges();

    private SecurityChanges() {}

    @Override
    public boolean canChange(ClientRequest request, TopicLookup topics) {
        return !(request.body().data() instanceof AlterClientQuotasRequestData alter && alter.validateOnly());
    }

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return switch (response) {
            case CreateAclsResponseData data -> aclsCreated((CreateAclsRequestData) request, data);
            case DeleteAclsResponseData data -> aclsDeleted(data);
            case AlterUserScramCredentialsResponseData data ->
                credentials((AlterUserScramCredentialsRequestData) request, data);
            case AlterClientQuotasResponseData data -> quotas((AlterClientQuotasRequestData) request, data);
            case CreateDelegationTokenResponseData data -> tokenCreated(data);
            case RenewDelegationTokenResponseData data ->
                tokenExpiry("delegation token renewed", data.expiryTimestampMs(), data.errorCode());
            case ExpireDelegationTokenResponseData data ->
                tokenExpiry("delegation token expired", data.expiryTimestampMs(), data.errorCode());
            default -> throw new IllegalArgumentException("unexpected API " + ApiKeys.forId(request.apiKey()));
        };
    }

    /// The results are in the order of the request.
    private static Stream<AdminChange> aclsCreated(CreateAclsRequestData request, CreateAclsResponseData response) {
        return IntStream.range(0, response.results().size())
                .mapToObj(i -> acl(
                        "ACL created",
                        response.results().get(i).errorCode(),
                        request.creations().get(i)));
    }

    /// A filter that failed has no ACLs to name.
    private static Stream<AdminChange> aclsDeleted(DeleteAclsResponseData response) {
        return response.filterResults().stream()
                .flatMap(result -> result.errorCode() != Errors.NONE.code()
                        ? Stream.of(AdminChange.of("ACL deleted", result.errorCode()))
                        : result.matchingAcls().stream()
                                .map(acl -> acl(
                                        "ACL deleted",
                                        acl.errorCode(),
                                        CreateAclsRequest.aclCreation(DeleteAclsResponse.aclBinding(acl)))));
    }

    public static AdminChange acl(String what, short errorCode, AclCreation acl) {
        return AdminChange.of(what, errorCode)
                .with("permission", AclPermissionType.fromCode(acl.permissionType()))
                .with("principal", acl.principal())
                .with("host", acl.host())
                .with("operation", AclOperation.fromCode(acl.operation()))
                .with("on", ResourceType.fromCode(acl.resourceType()))
                .with("pattern", PatternType.fromCode(acl.resourcePatternType()))
                .with("name", acl.resourceName());
    }

    private static Stream<AdminChange> credentials(
            AlterUserScramCredentialsRequestData request, AlterUserScramCredentialsResponseData response) {
        Map<String, Short> errors = new HashMap<>();
        response.results().forEach(result -> errors.put(result.user(), result.errorCode()));
        return Stream.concat(
                request.upsertions().stream()
                        .map(one -> credential("password set", one.name(), one.mechanism(), errors)),
                request.deletions().stream()
                        .map(one -> credential("password deleted", one.name(), one.mechanism(), errors)));
    }

    private static AdminChange credential(String what, String user, byte mechanism, Map<String, Short> errors) {
        return AdminChange.of(what, errors.getOrDefault(user, Errors.UNKNOWN_SERVER_ERROR.code()))
                .with("user", user)
                .with("mechanism", ScramMechanism.fromType(mechanism).mechanismName());
    }

    private static Stream<AdminChange> quotas(
            AlterClientQuotasRequestData request, AlterClientQuotasResponseData response) {
        Map<String, Short> errors = new HashMap<>();
        for (var entry : response.entries())
            errors.put(
                    entity(entry.entity().stream().map(part -> part(part.entityType(), part.entityName()))),
                    entry.errorCode());
        return request.entries().stream().flatMap(entry -> {
            String entity = entity(entry.entity().stream().map(part -> part(part.entityType(), part.entityName())));
            // An entity that the response does not repeat as it was sent is a malformed one.
            short error = errors.getOrDefault(entity, Errors.INVALID_REQUEST.code());
            return entry.ops().stream().map(op -> {
                AdminChange change = AdminChange.of(op.remove() ? "quota removed" : "quota set", error)
                        .with("entity", entity)
                        .with("quota", op.key());
                return op.remove() ? change : change.with("value", op.value());
            });
        });
    }

    private static String entity(Stream<String> parts) {
        return parts.sorted().collect(Collectors.joining(","));
    }

    private static String part(String type, @Nullable String name) {
        return type + ":" + (name == null ? "<default>" : name);
    }

    private static Stream<AdminChange> tokenCreated(CreateDelegationTokenResponseData response) {
        return Stream.of(AdminChange.of("delegation token created", response.errorCode())
                .with("tokenId", response.tokenId())
                .with("owner", response.principalType() + ":" + response.principalName()));
    }

    /// The request names the token only by its HMAC, which is a secret.
    private static Stream<AdminChange> tokenExpiry(String what, long expiryTimestampMs, short errorCode) {
        return Stream.of(AdminChange.of(what, errorCode).with("expiryTimestampMs", expiryTimestampMs));
    }
}
