package io.chronik.http;

import static java.util.Objects.requireNonNull;

import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.CrossSiteCheck;
import io.chronik.http.auth.HostCheck;
import io.chronik.http.auth.MonitoringAccess;
import io.chronik.http.auth.UserDirectory;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import org.jspecify.annotations.Nullable;

/// Enforces the [AccessLevel] of a route. Its collaborators arrive while the node starts. Thread-safe.
final class AccessGate {
    private volatile @Nullable MonitoringAccess monitoring;
    private volatile @Nullable Authenticator authenticator;
    private volatile @Nullable String readOnlyReason;
    private volatile boolean expectsAuthorization;

    void expectAuthorization() {
        expectsAuthorization = true;
    }

    void authorizeMonitoringWith(MonitoringAccess access) {
        monitoring = access;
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

    /// Returns the user that the route acts as. It is anonymous unless the route needs a user.
    ///
    /// @throws HttpError if the request may not use the route
    UserDirectory.User admit(Route route, Request request, boolean isSafeHost) {
        AccessLevel access = route.access();
        if (access == AccessLevel.MONITORING) {
            if (!isSafeHost && !route.allowsAnyHost()) throw new HttpError(403, HostCheck.REJECTION);
            MonitoringAccess guard = monitoring;
            if (expectsAuthorization && !canAuthenticate() && (guard == null || !guard.isEnforced()))
                throw new HttpError(503, "this node is still starting, and has no users or ACLs yet; see /readyz");
            if (guard != null) guard.admit(request);
        }
        if (access.isApi() && !route.takesFormOf(request))
            CrossSiteCheck.requireJson(request, access == AccessLevel.READ);
        String readOnly = readOnlyReason;
        if (access == AccessLevel.WRITE && readOnly != null) throw new HttpError(403, readOnly);
        return access.needsUser() ? authenticator().authenticate(request) : UserDirectory.User.ANONYMOUS;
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
}
