package io.chronik.http.auth;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Identifies a program that sends its credentials with every request: a password or a delegation token as Basic,
/// or an OAuth token as Bearer. Unlike [Authenticator], it knows no sessions. Thread-safe; may block.
public record ClientAuthenticator(UserDirectory users, AnonymousAccess anonymous) {

    /// Returns the user, or `User:ANONYMOUS` if that is allowed. An unsecured cluster ignores credentials, which may
    /// be meant for a proxy or be left over from another service.
    ///
    /// @throws HttpError if credentials are missing or wrong
    public KafkaPrincipal authenticate(Request request) {
        boolean admitsAnonymous = anonymous.admits(request.client());
        if (admitsAnonymous
                && !(users.isAuthorizationEnabled() && request.headers().contains("Authorization"))) {
            return KafkaPrincipal.ANONYMOUS;
        }
        HttpCredentials.Login login = HttpCredentials.of(request).login();
        if (login != null) {
            Authenticator.requirePrivate(request);
            return users.authenticateClient(login.user(), login.password())
                    .orElseThrow(() -> failure(request, login.user(), "unknown user or wrong password"));
        }
        String token = Authenticator.bearerToken(request).orElseThrow(ClientAuthenticator::credentialsRequired);
        Authenticator.requirePrivate(request);
        return users.authenticateBearer(token)
                .orElseThrow(() -> failure(request, "", "the bearer token is not valid, or has expired"));
    }

    public static HttpError credentialsRequired() {
        return challenge("authentication is required: send a user and password (Basic), or an OAuth token (Bearer)");
    }

    private static HttpError failure(Request request, String user, String reason) {
        Authenticator.onFailure(request, user, reason);
        return challenge(reason);
    }

    private static HttpError challenge(String reason) {
        return new HttpError(401, reason)
                .withHeader("Www-authenticate", HttpCredentials.BASIC_CHALLENGE + ", Bearer realm=\"Chronik\"");
    }
}
