package io.chronik.http.auth;

import io.chronik.http.auth.HttpCredentials.Login;
import io.chronik.http.auth.UserDirectory.Rejection;
import io.chronik.http.auth.UserDirectory.User;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Pause;
import io.chronik.http.protocol.Request;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Identifies the user of every HTTP request, by a login, an OAuth token or a password. Thread-safe; may block.
///
/// It does not authorize. A route acts in the user's name, and the node that receives each of its Kafka requests
/// applies the ACLs (`docs/design/features.md`).
public final class Authenticator {
    /// Holds a login's secret, or `none`. The console cannot use `Authorization`, which a proxy may need for itself.
    public static final String SESSION_HEADER = "Chronik-Session";

    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final String BEARER = "Bearer ";
    private static final String PORT = "HTTP";
    private static final Duration WRONG_PASSWORD_DELAY = Duration.ofSeconds(1);
    private static final int MAX_LOGGED_NAME_LENGTH = 100;

    private final UserDirectory users;
    private final AnonymousAccess anonymous;

    private final RejectedPasswords rejectedPasswords = new RejectedPasswords();

    public Authenticator(UserDirectory users, AnonymousAccess anonymous) {
        this.users = users;
        this.anonymous = anonymous;
    }

    /// Returns the user, or `User:ANONYMOUS` if that is allowed.
    ///
    /// @throws HttpError if the client must log in
    public User authenticate(Request request) {
        Optional<User> user = identify(request);
        if (user.isEmpty() && isLoginRequired(request)) throw credentialsRequired(request);
        return user.orElse(User.ANONYMOUS);
    }

    public static HttpError credentialsRequired(Request request) {
        return challenge(
                request,
                isFromConsole(request)
                        ? "authentication is required; log in first"
                        : "authentication is required: send a user and password (Basic), or a login or an OAuth token (Bearer)");
    }

    public boolean isLoginRequired(Request request) {
        return !anonymous.admits(request.client())
                || !users.admitsAnonymous(request.client().address());
    }

    public boolean isAuthorizationEnabled() {
        return users.isAuthorizationEnabled();
    }

    /// Empty if the request names no user.
    public Optional<KafkaPrincipal> user(Request request) {
        return identify(request).map(User::principal);
    }

    /// `Authorization` may be meant for a proxy that has passed it on. So it can name a user, but a wrong value is
    /// no reason to reject a request from the console, which has its own header, or a request to an open cluster.
    private Optional<User> identify(Request request) {
        boolean isOpen = !users.isAuthorizationEnabled() && !isLoginRequired(request);
        boolean mayBeForProxy = sessionToken(request).isEmpty() && (isOpen || isFromConsole(request));
        HttpCredentials credentials = HttpCredentials.of(request);
        Optional<String> token = token(request);
        Login basic = credentials.login();
        if (mayBeForProxy && !credentials.isPrivate()) return Optional.empty();
        if (token.isPresent()) return byToken(request, token.get(), mayBeForProxy);
        if (basic == null || (isOpen && !users.hasUsers())) return Optional.empty();
        return byPassword(request, basic, mayBeForProxy);
    }

    /// A token cannot be guessed, so a failure is not delayed.
    private Optional<User> byToken(Request request, String token, boolean mayBeForProxy) {
        requirePrivate(request);
        try {
            return accepted(request, "Bearer", users.authenticateToken(token));
        } catch (Rejection rejection) {
            if (mayBeForProxy) return Optional.empty();
            users.audit(PORT, request.client().address(), "", "Bearer", rejection.reason());
            throw challenge(request, rejection.reason());
        }
    }

    private Optional<User> byPassword(Request request, Login login, boolean mayBeForProxy) {
        requirePrivate(request);
        try {
            return accepted(request, "Basic", users.authenticate(login.user(), login.password()));
        } catch (Rejection rejection) {
            if (!mayBeForProxy) throw rejected(request, login, rejection);
            if (rejectedPasswords.add(login))
                onFailure(request, login.user(), rejection.reason() + "; ignored, as it may be meant for a proxy");
            return Optional.empty();
        }
    }

    private Optional<User> accepted(Request request, String mechanism, User user) {
        users.audit(PORT, request.client().address(), user.principal().getName(), mechanism, null);
        return Optional.of(user);
    }

    /// Verifies a password that is not in the request's headers.
    public KafkaPrincipal verify(Request request, Login login) {
        return byPassword(request, login, false).orElseThrow().principal();
    }

    /// Verifies the password, and returns the secret of a new login.
    public String logIn(Request request, Login login) {
        requirePrivate(request);
        try {
            return users.logIn(login.user(), login.password(), request.client().address());
        } catch (Rejection rejection) {
            throw rejected(request, login, rejection);
        }
    }

    /// How long a login or an OAuth token will be valid; 0 if it is not.
    public long leftMs(String token) {
        try {
            return users.authenticateToken(token).leftMs();
        } catch (Rejection _) {
            return 0;
        }
    }

    /// Ends the request's login, if it has one.
    public void logOut(Request request) {
        token(request).ifPresent(token -> users.logOut(token, request.client().address()));
    }

    /// Rejects a request that carries a password over a connection on which others could read it.
    public static void requirePrivate(Request request) {
        if (!HttpCredentials.of(request).isPrivate()) throw new HttpError(403, HttpCredentials.INSECURE_CONNECTION);
    }

    static boolean isFromConsole(Request request) {
        return request.headers().contains(SESSION_HEADER);
    }

    private HttpError rejected(Request request, Login login, Rejection rejection) {
        onFailure(request, login.user(), rejection.reason());
        return challenge(request, rejection.reason());
    }

    /// Logs a failed attempt, and delays its response.
    private void onFailure(Request request, String claimed, String reason) {
        String user = claimed.substring(0, Math.min(MAX_LOGGED_NAME_LENGTH, claimed.length()));
        users.audit(PORT, request.client().address(), user, "Basic", reason);
        LOG.atWarn()
                .addKeyValue("listener", PORT)
                .addKeyValue("peer", request.client().address().getHostAddress())
                .addKeyValue("user", user)
                .addKeyValue("reason", reason)
                .log("authentication failed");
        Pause.of(WRONG_PASSWORD_DELAY);
    }

    /// The console gets no Basic challenge, because the browser would open a password dialog. Behind a proxy with its
    /// own password it gets status 403, because a browser forgets that password on status 401.
    private static HttpError challenge(Request request, String reason) {
        if (isFromConsole(request) && request.headers().contains("Authorization"))
            return new HttpError(403, reason).withDetail("needsLogin", true);
        boolean offersBasic =
                !isFromConsole(request) && HttpCredentials.of(request).isPrivate();
        String schemes = (offersBasic ? HttpCredentials.BASIC_CHALLENGE + ", " : "") + "Bearer realm=\"Chronik\"";
        return new HttpError(401, reason).withDetail("needsLogin", true).withHeader("Www-authenticate", schemes);
    }

    private static Optional<String> token(Request request) {
        return sessionToken(request).or(() -> bearerToken(request));
    }

    /// pyiceberg sends the token `None` if it has no credential.
    private static Optional<String> bearerToken(Request request) {
        return Optional.of(request.header("Authorization"))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip())
                .filter(token -> !token.equals("None"));
    }

    private static Optional<String> sessionToken(Request request) {
        return Optional.of(request.header(SESSION_HEADER)).filter(token -> !token.isEmpty() && !token.equals("none"));
    }
}
