package io.chronik.registry.service;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.base.SubjectAcls;
import io.chronik.registry.api.Access;
import io.chronik.registry.api.Permissions;
import io.chronik.schemas.protocol.RegistryResponse;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/// The permissions of one request's caller on subjects, according to the cluster's ACLs ([SubjectAcls]).
///
/// It logs nothing, because the API also uses it to filter lists. It remembers the last denial instead, which is the
/// cause if the request ends with status 403. Used by one thread.
final class SubjectPermissions implements Permissions {
    private final ClientPermissions acls;
    private @Nullable ResourcePermission lastDenied;

    SubjectPermissions(ClientPermissions acls) {
        this.acls = acls;
    }

    @Override
    public boolean allows(Access access, String subject) {
        return check(permission(access).on(SubjectAcls.resourceName(subject)));
    }

    @Override
    public boolean allowsGlobally(Access access) {
        return check(permission(access).onCluster());
    }

    /// The denial that has caused `response`, if any.
    @Nullable
    ResourcePermission denialBehind(RegistryResponse response) {
        return response.status() == 403 ? lastDenied : null;
    }

    private boolean check(ResourcePermission requested) {
        boolean isAllowed = acls.isAllowed(requested);
        if (!isAllowed) {
            lastDenied = requested;
        }
        return isAllowed;
    }

    private static Permission permission(Access access) {
        return Permission.ofCluster(AclOperation.valueOf(access.name()));
    }
}
