package io.chronik.api.extension;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import org.apache.kafka.common.errors.ApiException;

/// A [SenderService] that needs only the sender's permissions.
public interface ExtensionService<Q, A> extends SenderService<Q, A> {
    /// `permissions` are for hiding parts of the response.
    A handle(Q request, ClientPermissions permissions);

    @Override
    default A handle(Q request, Sender sender) {
        return handle(request, sender.permissions());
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
