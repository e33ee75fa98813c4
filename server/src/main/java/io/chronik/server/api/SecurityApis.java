package io.chronik.server.api;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.security.AclChanges;
import io.chronik.metadata.controller.security.QuotaEntities;
import io.chronik.metadata.controller.security.ScramUsers;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.server.config.NodeSettings;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.net.ClientRequest;
import java.util.Map;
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

    public Map<ApiKeys, ApiHandler> handlers() {
        return Map.of(
                ApiKeys.DESCRIBE_ACLS,
                this::describeAcls,
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                this::describeUsers,
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                this::describeQuotas,
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                new DescribeTokensHandler(metadata, settings.set()));
    }

    /// Adds this node's own checks in front of the `handlers` that forward to the controller.
    public Map<ApiKeys, ApiHandler> guarded(Map<ApiKeys, ApiHandler> handlers) {
        Map<ApiKeys, ApiHandler> guarded = TokenRequests.before(handlers);
        guarded.computeIfPresent(ApiKeys.CREATE_ACLS, (_, handler) -> requiringAuthorizer(handler));
        guarded.computeIfPresent(ApiKeys.DELETE_ACLS, (_, handler) -> requiringAuthorizer(handler));
        return guarded;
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
