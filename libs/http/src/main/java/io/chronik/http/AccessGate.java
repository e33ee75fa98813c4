package io.chronik.http;

import static java.util.Objects.requireNonNull;

import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.CrossSiteCheck;
import io.chronik.http.auth.HostCheck;
import io.chronik.http.auth.HttpCredentials;
import io.chronik.http.auth.MonitoringAuthorizer;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Enforces the [AccessLevel] of a route. Its collaborators arrive while the node starts. Thread-safe.
final class AccessGate {
    private volatile MonitoringAuthorizer monitoring = MonitoringAuthorizer.ALLOW_ALL;
    private volatile @Nullable Authenticator authenticator;
    private volatile @Nullable String readOnlyReason;

    void authorizeMonitoringWith(MonitoringAuthorizer authorizer) {
        monitoring = authorizer;
    }

    void authenticateWith(Authenticator started) {
        authenticator = started;
    }

    void rejectWrites(String reason) {
        readOnlyReason = reason;
    }

    boolean canAuthenticate() {
        return authenticator != null;
    }

    Authenticator authenticator() {
        return requireNonNull(authenticator, "the node is still starting");
    }

    /// Returns the principal that the route acts as. It is anonymous unless the route needs a user.
    ///
    /// @throws HttpError if the request may not use the route
    KafkaPrincipal admit(Route route, Request request, boolean isSafeHost) {
        AccessLevel access = route.access();
        if (access == AccessLevel.MONITORING) {
            if (!isSafeHost && !route.allowsAnyHost()) throw new HttpError(403, HostCheck.REJECTION);
            authorizeMonitoring(request);
        }
        if (access.isApi() && !route.takesFormOf(request))
            CrossSiteCheck.requireJson(request, access == AccessLevel.READ);
        String readOnly = readOnlyReason;
        if (access == AccessLevel.WRITE && readOnly != null) throw new HttpError(403, readOnly);
        return access.needsUser() ? authenticator().authenticate(request) : KafkaPrincipal.ANONYMOUS;
    }

    /// Whether the request could use a route that needs a user.
    boolean isUser(Request request, boolean isSafeHost) {
        if (!canAuthenticate()) return false;
        try {
            CrossSiteCheck.requireSameOrigin(request, isSafeHost);
            var _ = authenticator().authenticate(request);
            return true;
        } catch (HttpError _) {
            return false;
        }
    }

    private void authorizeMonitoring(Request request) {
        switch (monitoring.authorize(request.path(), HttpCredentials.of(request))) {
            case ALLOWED -> {}
            case UNAUTHENTICATED ->
                throw new HttpError(401, "authentication is required: use a user with DESCRIBE on the cluster")
                        .withHeader("Www-authenticate", HttpCredentials.BASIC_CHALLENGE);
            case DENIED -> throw new HttpError(403, "access denied: this user lacks DESCRIBE on the cluster");
            case INSECURE_CONNECTION -> throw new HttpError(403, HttpCredentials.INSECURE_CONNECTION);
        }
    }
}
