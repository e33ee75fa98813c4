package io.chronik.console;

import io.chronik.admin.Json;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.http.HttpCredentials;
import io.chronik.server.http.HttpServer.Content;
import io.chronik.server.http.Request;
import io.chronik.server.impersonation.Impersonation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out who a visitor is. What he may do is not decided here, but by the node that gets each request.
final class Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);
    private static final String BEARER = "Bearer ";

    /// Has the session token, or `none`. The page cannot use `Authorization`, which a proxy may need for itself.
    private static final String SESSION_HEADER = "Chronik-Session";

    private static final String WRONG_PASSWORD = "unknown user or wrong password";
    private static final long WRONG_PASSWORD_MS = 1_000;
    private static final int MAX_LOGGED_NAME = 100;

    /// `login` is `required`, `offered` where rules count and nobody has to, or `none`.
    private record State(
            @Nullable String user, String login, boolean readOnly, int node, Optional<CommandTarget> commands) {}

    private record Unauthenticated(String error, boolean needsLogin) {}

    private final ServingContext node;
    private final AnonymousAccess anonymous;
    private final Sessions sessions = new Sessions();
    private final RejectedPasswords rejectedPasswords = new RejectedPasswords();

    Authenticator(ServingContext node) {
        this.node = node;
        this.anonymous = AnonymousAccess.of(node.config());
    }

    List<Route> routes() {
        return List.of(
                Route.of("GET /v1/session", Route.Kind.OPEN, this::state),
                Route.of("POST /v1/session", Route.Kind.OPEN, this::logIn),
                Route.of("DELETE /v1/session", Route.Kind.OPEN, this::logOut));
    }

    boolean isReadOnly() {
        return node.config().settings().text(Console.SETTING).orElse("").equals("read-only");
    }

    Impersonation admit(Request request) {
        Optional<KafkaPrincipal> user = user(request);
        if (user.isEmpty() && !anonymous.admits(request.client())) throw new Refusal(401, "log in first");
        return new Impersonation(
                user.orElse(KafkaPrincipal.ANONYMOUS), request.client().address(), "chronik-console");
    }

    static boolean isFromPage(Request request) {
        return request.headers().contains(SESSION_HEADER);
    }

    /// `Authorization` may be meant for a proxy that has passed it on. So it can name a user, but is no reason to
    /// reject a request from the page, which has its own header, or a request to an open cluster.
    private Optional<KafkaPrincipal> user(Request request) {
        boolean isOpen = !node.rulesCount().getAsBoolean() && anonymous.admits(request.client());
        boolean mayBeForProxy = isOpen || isFromPage(request);
        Optional<String> token = token(request);
        if (token.isPresent()) {
            Optional<KafkaPrincipal> user = sessions.use(token.get(), nowMs());
            if (user.isEmpty() && (!mayBeForProxy || sessionToken(request).isPresent()))
                throw new Refusal(401, "the session is over: log in again");
            return user;
        }
        HttpCredentials visitor = HttpCredentials.of(request);
        HttpCredentials.Login basic = visitor.login();
        if (basic == null) return Optional.empty();
        if (!mayBeForProxy) return Optional.of(check(request, basic).principal());
        boolean hasNoUsers =
                isOpen && node.image().get().security().credentials().isEmpty();
        if (hasNoUsers || !visitor.isPrivate()) return Optional.empty();
        Optional<NodeAuthenticator.SignedIn> user = node.logins().signIn(basic.user(), basic.password());
        if (user.isEmpty() && rejectedPasswords.add(basic))
            onWrongPassword(request, basic, WRONG_PASSWORD + "; ignored, as it may be meant for a proxy");
        return user.map(NodeAuthenticator.SignedIn::principal);
    }

    /// Browsers answer a Basic challenge with a dialog, and forget the password of a proxy when it gets a 401.
    static Content challenge(Request request, String reason) {
        Content json = Content.json(Json.line(new Unauthenticated(reason, true)) + "\n");
        if (isFromPage(request) && request.headers().contains("Authorization"))
            return new Content(403, json.type(), false, Map.of(), json.body());
        boolean offersBasic =
                !isFromPage(request) && HttpCredentials.of(request).isPrivate();
        String schemes =
                (offersBasic ? "Basic realm=\"Chronik\", charset=\"UTF-8\", " : "") + "Bearer realm=\"Chronik\"";
        return new Content(401, json.type(), false, Map.of("Www-authenticate", schemes), json.body());
    }

    private State state(Call call) {
        String offered = node.rulesCount().getAsBoolean() ? "offered" : "none";
        Request.Client client = call.request().client();
        String user = user(call.request()).map(KafkaPrincipal::getName).orElse(null);
        ClusterImage image = node.image().get();
        int nodeId = node.config().nodeId();
        return new State(
                user,
                anonymous.admits(client) ? offered : "required",
                isReadOnly(),
                nodeId,
                CommandTarget.of(
                        node.config().listeners(),
                        image.node(nodeId).map(NodeImage::endpoints).orElse(List.of()),
                        SecurityMode.of(image.configOf(ClusterImage.ALL_NODES)),
                        client,
                        user));
    }

    private Object logIn(Call call) {
        HttpCredentials.Login login = new HttpCredentials.Login(
                call.given().text("user"), call.given().text("password"));
        return Map.of("token", sessions.begin(check(call.request(), login), nowMs()));
    }

    private Object logOut(Call call) {
        token(call.request()).ifPresent(sessions::end);
        return Map.of();
    }

    static void requirePrivate(Request request) {
        if (!HttpCredentials.of(request).isPrivate()) throw new Refusal(403, HttpCredentials.NOT_PRIVATE);
    }

    private NodeAuthenticator.SignedIn check(Request request, HttpCredentials.Login login) {
        requirePrivate(request);
        Optional<NodeAuthenticator.SignedIn> user = node.logins().signIn(login.user(), login.password());
        if (user.isPresent()) return user.get();
        onWrongPassword(request, login, WRONG_PASSWORD);
        throw new Refusal(401, WRONG_PASSWORD);
    }

    private static void onWrongPassword(Request request, HttpCredentials.Login login, String reason) {
        String user = login.user();
        LOG.atWarn()
                .addKeyValue("listener", "HTTP")
                .addKeyValue("peer", request.client().address().getHostAddress())
                .addKeyValue("user", user.substring(0, Math.min(MAX_LOGGED_NAME, user.length())))
                .addKeyValue("reason", reason)
                .log("login refused");
        Pause.of(Duration.ofMillis(WRONG_PASSWORD_MS));
    }

    private static Optional<String> token(Request request) {
        return sessionToken(request)
                .or(() -> Optional.of(request.header("Authorization"))
                        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                        .map(header -> header.substring(BEARER.length()).strip()));
    }

    private static Optional<String> sessionToken(Request request) {
        return Optional.of(request.header(SESSION_HEADER)).filter(token -> !token.isEmpty() && !token.equals("none"));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
