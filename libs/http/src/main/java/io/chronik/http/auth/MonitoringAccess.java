package io.chronik.http.auth;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Admits requests to the monitoring routes. They are served while the node starts, and to anonymous clients whom an
/// ACL allows it, whatever the listeners require. Thread-safe; may block.
public final class MonitoringAccess {
    private final Authenticator authenticator;
    private final MonitoringAuthorizer authorizer;

    public MonitoringAccess(UserDirectory users, MonitoringAuthorizer authorizer) {
        this.authenticator = new Authenticator(users, AnonymousAccess.EVERYBODY);
        this.authorizer = authorizer;
    }

    public boolean isEnforced() {
        return authenticator.isAuthorizationEnabled();
    }

    /// @throws HttpError if the request is not allowed
    public void admit(Request request) {
        if (!isEnforced()) return;
        Optional<KafkaPrincipal> user;
        try {
            user = authenticator.user(request);
        } catch (HttpError rejected) {
            // Some scrapers send a token of their own to every target.
            if (HttpCredentials.of(request).login() == null && allows(request, KafkaPrincipal.ANONYMOUS)) return;
            throw rejected;
        }
        if (allows(request, user.orElse(KafkaPrincipal.ANONYMOUS))) return;
        if (user.isPresent()) throw new HttpError(403, "access denied: this user lacks DESCRIBE on the cluster");
        throw new HttpError(401, "authentication is required: use a user with DESCRIBE on the cluster")
                .withHeader("Www-authenticate", HttpCredentials.BASIC_CHALLENGE);
    }

    private boolean allows(Request request, KafkaPrincipal principal) {
        return authorizer.authorize(request.path(), principal, request.client().address());
    }
}
