package io.chronik.security.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.security.AclChanges;
import io.chronik.metadata.controller.security.QuotaEntities;
import io.chronik.metadata.controller.security.ScramUsers;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.quorum.controller.MetadataService;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasResponse;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsResponse;

/// The handlers for ACLs, users, quotas and delegation tokens. Describe requests are served from this node's
/// metadata image. `settings` are this node's static settings.
public record SecurityApis(MetadataService metadata, NodeSettings settings) {
    /// The requests that the controller decides.
    private static final Set<ApiKeys> FORWARDED = EnumSet.of(
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN);

    /// A handler for each API in [SecurityAuthorization].
    public Map<ApiKeys, ApiHandler> handlers() {
        Map<ApiKeys, ApiHandler> handlers = DelegationTokenPrecheck.before(forwarding());
        handlers.computeIfPresent(ApiKeys.CREATE_ACLS, (_, handler) -> requiringAuthorizer(handler));
        handlers.computeIfPresent(ApiKeys.DELETE_ACLS, (_, handler) -> requiringAuthorizer(handler));
        handlers.put(ApiKeys.DESCRIBE_ACLS, this::describeAcls);
        handlers.put(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, this::describeUsers);
        handlers.put(ApiKeys.DESCRIBE_CLIENT_QUOTAS, this::describeQuotas);
        handlers.put(ApiKeys.DESCRIBE_DELEGATION_TOKEN, new DescribeDelegationTokenHandler(metadata, settings.set()));
        handlers.putAll(SaslHandlers.handlers());
        return handlers;
    }

    private Map<ApiKeys, ApiHandler> forwarding() {
        Map<ApiKeys, ApiHandler> handlers = new ControllerHandlers(metadata).ofClients();
        handlers.keySet().retainAll(FORWARDED);
        return handlers;
    }

    private ApiHandler requiringAuthorizer(ApiHandler handler) {
        return request -> {
            if (!hasAuthorizer()) throw new SecurityDisabledException("No Authorizer is configured.");
            handler.handle(request);
        };
    }

    /// ACLs can be managed as soon as security is on, even before the first user enables authorization.
    private boolean hasAuthorizer() {
        return !settings.text("authorizer.class.name").orElse("").isBlank()
                || !SecurityMode.of(metadata.image().configOf(ClusterImage.ALL_NODES))
                        .equals(SecurityMode.OFF);
    }

    private void describeAcls(ClientRequest request) {
        if (!hasAuthorizer()) throw new SecurityDisabledException("No Authorizer is configured on the broker");
        DescribeAclsRequest body = (DescribeAclsRequest) request.body();
        var acls = AclChanges.matching(metadata.image().security().acls(), body.filter());
        request.reply(new DescribeAclsResponse(
                new DescribeAclsResponseData().setResources(DescribeAclsResponse.aclsResources(acls)),
                request.header().apiVersion()));
    }

    private void describeUsers(ClientRequest request) {
        var body = ((DescribeUserScramCredentialsRequest) request.body()).data();
        request.reply(new DescribeUserScramCredentialsResponse(
                ScramUsers.describe(body, metadata.image().security())));
    }

    private void describeQuotas(ClientRequest request) {
        var body = ((DescribeClientQuotasRequest) request.body()).data();
        request.reply(new DescribeClientQuotasResponse(
                QuotaEntities.describe(body, metadata.image().security())));
    }
}
