package io.chronik.metadata.controller.security;

import io.chronik.base.SubjectAcls;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.security.AclHost;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/// CreateAcls and DeleteAcls. Each ACL in a request succeeds or fails on its own. Creating an existing ACL
/// succeeds.
public final class AclChanges {
    static final int MAX_PER_REQUEST = 10_000;

    private AclChanges() {}

    /// @throws PolicyViolationException if the request has too many ACLs
    public static Decision<CreateAclsResponseData> create(CreateAclsRequestData request, ClusterImage image) {
        CreateAclsResponseData response = new CreateAclsResponseData();
        Set<AclBinding> created = new LinkedHashSet<>();
        for (CreateAclsRequestData.AclCreation creation : request.creations()) {
            AclCreationResult result = new AclCreationResult();
            try {
                AclBinding acl = checked(creation);
                if (!image.security().acls().contains(acl)) created.add(acl);
            } catch (IllegalArgumentException rejected) {
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(rejected.getMessage());
            }
            response.results().add(result);
        }
        if (created.size() > MAX_PER_REQUEST) {
            throw new PolicyViolationException("Unable to perform excessively large batch operation.");
        }
        return new Decision<>(SecurityCommand.ofAcls(List.copyOf(created), SecurityCommand.AddAcls::new), response);
    }

    /// Why `acl` cannot be created.
    public static Optional<String> problem(AclBinding acl) {
        if (acl.isUnknown()) return Optional.of("Unknown resource type, pattern type or operation");
        try {
            checked(CreateAclsRequest.aclCreation(acl));
            return Optional.empty();
        } catch (IllegalArgumentException rejected) {
            return Optional.of(String.valueOf(rejected.getMessage()));
        }
    }

    /// @throws IllegalArgumentException with the message for the client
    private static AclBinding checked(CreateAclsRequestData.AclCreation creation) {
        AclBinding acl = CreateAclsRequest.aclBinding(creation); // Refuses what only filters can say.
        String name = acl.pattern().name();
        if (acl.pattern().resourceType() == ResourceType.CLUSTER
                && !name.equals(Resource.CLUSTER_NAME)
                && SubjectAcls.subjectOf(name).isEmpty()) {
            throw new IllegalArgumentException(
                    "The only valid name for the CLUSTER resource is " + Resource.CLUSTER_NAME);
        }
        if (name.isEmpty()) throw new IllegalArgumentException("Invalid empty resource name");
        String principal = acl.entry().principal();
        if (principal.indexOf(':') < 0) {
            throw new IllegalArgumentException("Could not parse principal from `" + principal
                    + "` (no colon is present separating the principal type from the principal name)");
        }
        AclHost.rejection(acl.entry().host()).ifPresent(reason -> {
            throw new IllegalArgumentException(reason);
        });
        return acl;
    }

    /// @throws InvalidRequestException if the filters match too many ACLs
    public static Decision<DeleteAclsResponseData> delete(DeleteAclsRequestData request, ClusterImage image) {
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        Set<AclBinding> deleted = new LinkedHashSet<>();
        for (DeleteAclsFilter requested : request.filters()) {
            AclBindingFilter filter = filter(requested);
            DeleteAclsFilterResult result = new DeleteAclsFilterResult().setErrorMessage(null);
            if (filter.isUnknown()) {
                result.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage(
                                filter.patternFilter().isUnknown() ? "Unknown patternFilter." : "Unknown entryFilter.");
            } else {
                List<AclBinding> matching = matching(image.security().acls(), filter);
                deleted.addAll(matching);
                matching.forEach(acl -> result.matchingAcls().add(DeleteAclsResponse.matchingAcl(acl, ApiError.NONE)));
            }
            response.filterResults().add(result);
        }
        if (deleted.size() > MAX_PER_REQUEST) {
            throw new InvalidRequestException(
                    "Cannot remove more than " + MAX_PER_REQUEST + " acls in a single delete operation.");
        }
        return new Decision<>(SecurityCommand.ofAcls(List.copyOf(deleted), SecurityCommand.RemoveAcls::new), response);
    }

    public static List<AclBinding> matching(Collection<AclBinding> acls, AclBindingFilter filter) {
        return acls.stream().filter(filter::matches).toList();
    }

    private static AclBindingFilter filter(DeleteAclsFilter requested) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(requested.resourceTypeFilter()),
                        requested.resourceNameFilter(),
                        PatternType.fromCode(requested.patternTypeFilter())),
                new AccessControlEntryFilter(
                        requested.principalFilter(),
                        requested.hostFilter(),
                        AclOperation.fromCode(requested.operation()),
                        AclPermissionType.fromCode(requested.permissionType())));
    }
}
