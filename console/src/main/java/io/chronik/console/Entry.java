package io.chronik.console;

import io.chronik.server.Inside;
import io.chronik.server.deputy.Deputy;
import io.chronik.server.http.Request;
import io.chronik.server.http.Visitor;
import io.chronik.server.security.sasl.Logins;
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
final class Entry {
    private static final Logger LOG = LoggerFactory.getLogger(Entry.class);
    private static final String BEARER = "Bearer ";
    private static final long WRONG_PASSWORD_MS = 1_000;
    private static final int MAX_LOGGED_NAME = 100;

    /// `login` is `required`, `offered` where rules count and nobody has to, or `none`.
    private record State(@Nullable String user, String login, boolean readOnly, int node) {}

    private final Inside node;
    private final Anonymous anonymous;
    private final Sessions sessions = new Sessions();

    Entry(Inside node) {
        this.node = node;
        this.anonymous = Anonymous.of(node.config());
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

    Deputy admit(Request request) {
        Optional<KafkaPrincipal> user = user(request);
        if (user.isEmpty() && !anonymous.admits(request.from())) throw new Refusal(401, "log in first");
        return new Deputy(user.orElse(KafkaPrincipal.ANONYMOUS), request.from(), "chronik-console");
    }

    private Optional<KafkaPrincipal> user(Request request) {
        Visitor.Login basic = Visitor.of(request).login();
        if (basic != null) return Optional.of(check(request, basic).principal());
        return token(request)
                .map(token -> sessions.use(token, nowMs())
                        .orElseThrow(() -> new Refusal(401, "the session is over: log in again")));
    }

    private State state(Call call) {
        String offered = node.rulesCount().getAsBoolean() ? "offered" : "none";
        return new State(
                user(call.request()).map(KafkaPrincipal::getName).orElse(null),
                anonymous.admits(call.request().from()) ? offered : "required",
                isReadOnly(),
                node.config().nodeId());
    }

    private Object logIn(Call call) {
        Visitor.Login login =
                new Visitor.Login(call.given().text("user"), call.given().text("password"));
        return Map.of("token", sessions.begin(check(call.request(), login), nowMs()));
    }

    private Object logOut(Call call) {
        token(call.request()).ifPresent(sessions::end);
        return Map.of();
    }

    static void requirePrivate(Request request) {
        if (!Visitor.of(request).isPrivate())
            throw new Refusal(403, "passwords are taken over https only, or from the node's own machine");
    }

    private Logins.SignedIn check(Request request, Visitor.Login login) {
        requirePrivate(request);
        Optional<Logins.SignedIn> user = node.logins().signIn(login.user(), login.password());
        if (user.isPresent()) return user.get();
        LOG.atWarn()
                .addKeyValue("listener", "HTTP")
                .addKeyValue("peer", request.from().getHostAddress())
                .addKeyValue(
                        "user",
                        login.user()
                                .substring(
                                        0,
                                        Math.min(MAX_LOGGED_NAME, login.user().length())))
                .addKeyValue("reason", "unknown user or wrong password")
                .log("login refused");
        Pause.of(Duration.ofMillis(WRONG_PASSWORD_MS));
        throw new Refusal(401, "unknown user or wrong password");
    }

    private static Optional<String> token(Request request) {
        return Optional.of(request.header("Authorization"))
                .filter(header -> header.startsWith(BEARER))
                .map(header -> header.substring(BEARER.length()));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
