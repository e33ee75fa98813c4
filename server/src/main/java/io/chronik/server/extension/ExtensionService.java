package io.chronik.server.extension;

import io.chronik.admin.extension.Extension;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.ResourcePermission;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;

/// Serves an [Extension] to clients. The methods are called in order, on a virtual thread of the node that received
/// the request, and may block. An `ApiException` becomes the response, with its message.
public interface ExtensionService<Q, A> {
    Extension<Q, A> extension();

    /// Throws unless the client may send `request`; see [#require].
    void authorize(Q request, ClientPermissions permissions);

    /// `permissions` are for hiding parts of the response.
    A handle(Q request, ClientPermissions permissions);

    /// What the request changed, for the audit log. Called if it succeeded, or if its outcome is unknown.
    List<AdminChange> changes(Q request, short errorCode);

    /// Like the other [#changes], for a service whose response tells what a successful request changed.
    default List<AdminChange> changes(Q request, A response) {
        return changes(request, (short) 0);
    }

    /// Throws a [#denial], and writes it to the audit log, unless the client has the permission.
    static void require(ClientPermissions permissions, ResourcePermission required) {
        if (!permissions.authorize(required)) throw denial(permissions, required);
    }

    /// The error that Kafka has for a missing permission, with a message that names it.
    static ApiException denial(ClientPermissions permissions, ResourcePermission required) {
        return required.permission()
                .deniedError()
                .exception(permissions.principal() + " is not authorized: the request needs the permission "
                        + required.permission() + " on " + required.name() + ".");
    }
}
