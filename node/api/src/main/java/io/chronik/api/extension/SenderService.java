package io.chronik.api.extension;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.protocol.extension.Extension;
import java.util.List;

/// Serves an [Extension] to clients. The methods are called in order, on a virtual thread of the node that received
/// the request, and may block. An `ApiException` becomes the response, with its message.
public interface SenderService<Q, A> {
    Extension<Q, A> extension();

    /// Throws unless the client may send `request`; see [ExtensionService#require].
    void authorize(Q request, ClientPermissions permissions);

    A handle(Q request, Sender sender);

    /// What the request changed, for the audit log. Called if it succeeded, or if its outcome is unknown.
    List<AdminChange> changes(Q request, short errorCode);

    /// Like the other [#changes], for a service whose response tells what a successful request changed.
    default List<AdminChange> changes(Q request, A response) {
        return changes(request, (short) 0);
    }
}
