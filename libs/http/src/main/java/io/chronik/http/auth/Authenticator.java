package io.chronik.http.auth;

import io.chronik.http.auth.HttpCredentials.Login;
import io.chronik.http.auth.UserDirectory.User;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Pause;
import io.chronik.http.protocol.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Identifies the user of an API request by a session token or by Basic authentication. Thread-safe; may block.
///
/// It does not authorize. A route acts in the user's name, and the node that receives each of its Kafka requests
/// applies the ACLs (`docs/design/features.md`).
public final class Authenticator {
    /// Holds the session token, or `none`. The console cannot use `Authorization`, which a proxy may need for itself.
    public static final String SESSION_HEADER = "Chronik-Session";

    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final String BEARER = "Bearer ";
    private static final String WRONG_PASSWORD = "unknown user or wrong password";
    private static final Duration WRONG_PASSWORD_DELAY = Duration.ofSeconds(1);
    private static final int MAX_LOGGED_NAME_LENGTH = 100;

    private final UserDirectory users;
    private final AnonymousAccess anonymous;
    private final Sessions sessions = new Sessions();
    private final RejectedPasswords rejectedPasswords = new RejectedPasswords();

    public Authenticator(UserDirectory users, AnonymousAccess anonymous) {
        this.users = users;
        this.anonymous = anonymous;
    }

    /// Returns the user, or `User:ANONYMOUS` if that is allowed.
    ///
    /// @throws HttpError if the client must log in
    public KafkaPrincipal authenticate(Request request) {
        Optional<KafkaPrincipal> user = user(request);
        if (user.isEmpty() && isLoginRequired(request))
            throw challenge(request, "authentication is required; log in first");
        return user.orElse(KafkaPrincipal.ANONYMOUS);
    }

    public boolean isLoginRequired(Request request) {
        return !anonymous.admits(request.client());
    }

    public boolean isAuthorizationEnabled() {
        return users.isAuthorizationEnabled();
    }

    /// Empty if the request names no user.
    ///
    /// `Authorization` may be meant for a proxy that has passed it on. So it can name a user, but a wrong value is
    /// no reason to reject a request from the console, which has its own header, or a request to an open cluster.
    public Optional<KafkaPrincipal> user(Request request) {
        boolean isOpen = !users.isAuthorizationEnabled() && !isLoginRequired(request);
        boolean mayBeForProxy = isOpen || isFromConsole(request);
        Optional<String> token = token(request);
        if (token.isPresent()) {
            Optional<KafkaPrincipal> user = sessions.use(token.get(), nowMs());
            if (user.isEmpty() && (!mayBeForProxy || sessionToken(request).isPresent()))
                throw challenge(request, "the session has expired; log in again");
            return user;
        }
        HttpCredentials credentials = HttpCredentials.of(request);
        Login basic = credentials.login();
        if (basic == null) return Optional.empty();
        if (!mayBeForProxy) return Optional.of(verify(request, basic).principal());
        if ((isOpen && !users.hasUsers()) || !credentials.isPrivate()) return Optional.empty();
        Optional<User> user = users.authenticate(basic.user(), basic.password());
        if (user.isEmpty() && rejectedPasswords.add(basic))
            onFailure(request, basic.user(), WRONG_PASSWORD + "; ignored, as it may be meant for a proxy");
        return user.map(User::principal);
    }

    /// Verifies the password and returns the token of a new session.
    public String logIn(Request request, Login login) {
        return sessions.begin(verify(request, login), nowMs());
    }

    /// Keeps a session from expiring. False if it has ended.
    public boolean renew(String token) {
        return sessions.use(token, nowMs()).isPresent();
    }

    /// Ends the request's session, if it has one.
    public void logOut(Request request) {
        token(request).ifPresent(sessions::end);
    }

    /// Rejects a request that carries a password over a connection on which others could read it.
    public static void requirePrivate(Request request) {
        if (!HttpCredentials.of(request).isPrivate()) throw new HttpError(403, HttpCredentials.INSECURE_CONNECTION);
    }

    static boolean isFromConsole(Request request) {
        return request.headers().contains(SESSION_HEADER);
    }

    private User verify(Request request, Login login) {
        requirePrivate(request);
        Optional<User> user = users.authenticate(login.user(), login.password());
        if (user.isPresent()) return user.get();
        onFailure(request, login.user(), WRONG_PASSWORD);
        throw challenge(request, WRONG_PASSWORD);
    }

    /// Logs a failed attempt, and delays its response.
    static void onFailure(Request request, String user, String reason) {
        LOG.atWarn()
                .addKeyValue("listener", "HTTP")
                .addKeyValue("peer", request.client().address().getHostAddress())
                .addKeyValue("user", user.substring(0, Math.min(MAX_LOGGED_NAME_LENGTH, user.length())))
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

    static Optional<String> bearerToken(Request request) {
        return Optional.of(request.header("Authorization"))
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip());
    }

    private static Optional<String> sessionToken(Request request) {
        return Optional.of(request.header(SESSION_HEADER)).filter(token -> !token.isEmpty() && !token.equals("none"));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
