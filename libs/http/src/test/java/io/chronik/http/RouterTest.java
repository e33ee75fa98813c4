package io.chronik.http;

import static io.chronik.http.AccessLevel.PUBLIC;
import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.http.auth.AnonymousAccess;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.auth.HttpCredentials;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Failure;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Test;

class RouterTest {
    private static final String[] ANN = {"Authorization", "Basic YW5uOnNlY3JldA=="};

    private record Echo(String user, Map<String, Optional<String>> parameters) {}

    private record Waiting(String reason) {}

    private final AtomicReference<Optional<String>> notReady = new AtomicReference<>(Optional.empty());
    private final Router router = new Router(7, notReady::get);

    private static Route echo(Route.Builder route) {
        return route.with(Parameter.text("name", ""), Parameter.integer("limit", ""))
                .json(
                        Echo.class,
                        call -> new Echo(
                                call.principal().getName(),
                                new TreeMap<>(call.parameters().fields())));
    }

    private static Route get(String path) {
        return echo(Route.get(path, READ, ""));
    }

    private void start(AnonymousAccess anonymous) {
        router.add(List.of(get("/v1/things/{name}"), echo(Route.post("/v1/things/{name}", WRITE, ""))));
        router.authenticateWith(new OneUser(), anonymous);
    }

    /// Returns the status, the headers and the body. `line` is method, target and body; the body has ' for ".
    private String send(String line, String... headers) throws IOException {
        String[] parts = (line + " ").split(" ", 3);
        String[] target = (parts[1] + "?").split("\\?", -1);
        HttpHeaders all = new DefaultHttpHeaders().set("Content-Type", "application/json");
        for (int i = 0; i < headers.length; i += 2) all.set(headers[i], headers[i + 1]);
        Request request = new Request(
                parts[0],
                target[0],
                target[1],
                all,
                ByteBuffer.wrap(parts[2].replace('\'', '"').getBytes(UTF_8)),
                new Request.Client(InetAddress.getLoopbackAddress(), false, "localhost", false));
        Response response = router.respond(request, true);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        response.body().writeTo(body);
        return response.status() + " " + response.headers() + " "
                + body.toString(UTF_8).strip().replace('"', '\'');
    }

    @Test
    void routesThatCouldMatchTheSameRequestAreRejectedWhenTheyAreAdded() {
        router.add(List.of(get("/v1/things/{name}"), get("/v1/things"), get("/v1/others/{name}")));

        assertThatThrownBy(() -> router.add(List.of(get("/v1/things/{limit}"))))
                .hasMessage("route GET /v1/things/{limit} conflicts with route GET /v1/things/{name}");
        assertThatThrownBy(() -> router.add(List.of(get("/v1/things/new")))).hasMessageContaining("conflicts");
    }

    @Test
    void prefixesOfLazyRoutesConflictBeforeTheRoutesAreBuilt() {
        router.add(List.of(get("/v1/links/{name}")));
        router.addLazily(List.of("/v1/things"), () -> {
            throw new AssertionError("built");
        });
        router.addLazily(List.of("/v1/thingsets"), List::of);

        for (String prefix : List.of("/v1", "/v1/things", "/v1/things/more", "/v1/links"))
            assertThatThrownBy(() -> router.addLazily(List.of(prefix), List::of))
                    .hasMessageContaining("conflicts");
        assertThatThrownBy(() -> router.add(List.of(get("/v1/things/{name}")))).hasMessageContaining("conflicts");
    }

    @Test
    void lazyRoutesAreBuiltOnceByTheFirstRequestBelowTheirPrefix() throws IOException {
        // Given
        AtomicInteger builds = new AtomicInteger();
        router.addLazily(List.of("/lazy"), () -> {
            builds.incrementAndGet();
            return List.of(echo(Route.get("/lazy/{name}", PUBLIC, "")));
        });
        // Then
        assertThat(send("GET /lazybones")).startsWith("404");
        assertThat(send("GET /")).startsWith("200");
        assertThat(builds).hasValue(0);
        assertThat(send("GET /lazy/a")).startsWith("200");
        assertThat(send("GET /lazy/b")).startsWith("200");
        assertThat(builds).hasValue(1);
    }

    @Test
    void lazyRoutesMustStayBelowTheirPrefixes() {
        router.addLazily(List.of("/lazy"), () -> List.of(get("/elsewhere")));

        assertThatThrownBy(router::routes).hasMessageContaining("outside its prefixes");
    }

    @Test
    void aHandlerGetsTheDeclaredParametersFromPathQueryAndBody() throws IOException {
        start(AnonymousAccess.EVERYBODY);

        assertThat(send("POST /v1/things/a+b%2F?name=query {'limit':3}"))
                .isEqualTo("200 {} {'user':'ANONYMOUS','parameters':{'limit':'3','name':'a+b/'}}");
        assertThat(send("GET /v1/things/-?name=..&limit=1 {'limit':3}")).endsWith("{'limit':'1','name':'..'}}");
        assertThat(send("POST /v1/things/a {")).startsWith("400");
    }

    @Test
    void onlyAWriteRejectsWhatItDoesNotDeclare() throws IOException {
        start(AnonymousAccess.EVERYBODY);

        assertThat(send("GET /v1/things/a?limt=1&flag")).startsWith("200");
        assertThat(send("POST /v1/things/a {'limt':3}")).startsWith("400").contains("did you mean limit?");
        assertThat(send("POST /v1/things/a?limit=1 {'limit':3}"))
                .startsWith("400")
                .contains("given twice");
        assertThat(send("POST /v1/things/a {'" + "x".repeat(101) + "':1}"))
                .startsWith("400")
                .doesNotContain("x".repeat(101));
        assertThat(send("POST /v1/things/a?limit {}")).startsWith("400").contains("has no value");
    }

    @Test
    void aRouteThatNeedsAUserChallengesAnonymousClients() throws IOException {
        start(AnonymousAccess.NOBODY);

        assertThat(send("GET /v1/things/a"))
                .startsWith("401 {Www-authenticate=Basic realm=")
                .endsWith("'needsLogin':true}");
        assertThat(send("GET /v1/things/a", ANN)).startsWith("200 {} {'user':'ann'");
        assertThat(send("GET /v1/things/a", "Authorization", "Bearer 00")).startsWith("401");
    }

    @Test
    void pyicebergWithoutACredentialIsAnonymous() throws IOException {
        start(AnonymousAccess.EVERYBODY);

        assertThat(send("GET /v1/things/a", "Authorization", "Bearer None")).startsWith("200 {} {'user':'ANONYMOUS'");
        assertThat(send("GET /v1/things/a", "Authorization", "Bearer 00")).startsWith("401");
    }

    @Test
    void crossSiteRequestsAreRejectedBeforeTheMethodIsChecked() throws IOException {
        start(AnonymousAccess.EVERYBODY);

        assertThat(send("PUT /v1/things/a", "Origin", "http://elsewhere.example"))
                .startsWith("403");
        assertThat(send("PUT /v1/things/a")).startsWith("405 {Allow=GET, HEAD, POST, OPTIONS}");
        assertThat(send("POST /v1/things/a", "Content-Type", "text/plain")).startsWith("415 {Accept=application/json}");
    }

    @Test
    void aReadOnlyRouterRejectsOnlyWrites() throws IOException {
        start(AnonymousAccess.NOBODY);
        router.rejectWrites("read-only");

        assertThat(send("POST /v1/things/a", ANN)).isEqualTo("403 {} {'error':'read-only'}");
        assertThat(send("GET /v1/things/a", ANN)).startsWith("200");
    }

    @Test
    void whileTheNodeStartsApiRoutesOnlyTellWhatItWaitsFor() throws IOException {
        // Given
        notReady.set(Optional.of("no controller"));
        router.add(List.of(
                get("/v1/things"), echo(Route.get("/v1/status", READ, "").whileNotReady(Waiting.class, Waiting::new))));
        // Then
        assertThat(send("GET /v1/things"))
                .isEqualTo("503 {} {'error':'node 7 is not ready: no controller','notReady':'no controller'}");
        assertThat(send("GET /v1/status")).isEqualTo("200 {} {'reason':'no controller'}");
        // When it has started, but lost its controller
        router.authenticateWith(new OneUser(), AnonymousAccess.NOBODY);
        // Then
        assertThat(send("GET /v1/status")).startsWith("401");
        assertThat(send("GET /v1/status", ANN)).isEqualTo("200 {} {'reason':'no controller'}");
    }

    @Test
    void aRouteAlsoGivesItsSubstituteIfTheQuorumIsLostDuringTheRequest() throws IOException {
        router.authenticateWith(new OneUser(), AnonymousAccess.NOBODY);
        router.add(List.of(Route.get("/v1/status", READ, "")
                .whileNotReady(Waiting.class, Waiting::new)
                .action(_ -> {
                    notReady.set(Optional.of("no controller"));
                    throw new HttpError(503, "this node is not ready");
                })));

        assertThat(send("GET /v1/status", ANN)).isEqualTo("200 {} {'reason':'no controller'}");
    }

    @Test
    void aKafkaErrorSetsTheStatusAndTheRouteSetsTheFormat() throws IOException {
        router.add(List.of(Route.get("/fails", PUBLIC, "")
                .errors(error -> Response.text(error.status(), "custom: " + error.getMessage()))
                .action(_ -> {
                    throw new Failure("it exists", new TopicExistsException("t"));
                })));

        assertThat(send("GET /fails")).isEqualTo("409 {} custom: it exists");
    }

    @Test
    void aStreamBreaksOffWhenItsLoginEnds() {
        OneUser users = new OneUser();
        router.authenticateWith(users, AnonymousAccess.NOBODY);
        router.add(List.of(Route.get("/v1/stream", READ, "")
                .raw(
                        List.of(),
                        _ -> Response.compressible("text/plain", out -> {
                            out.write(new byte[1]);
                            users.logOut("ann's", InetAddress.getLoopbackAddress());
                            out.write(new byte[1]);
                        }))));

        assertThatThrownBy(() -> send("GET /v1/stream", "Authorization", "Bearer ann's"))
                .hasMessageContaining("revoked");
    }

    @Test
    void aCredentialThatOthersMayHaveReadIsNotLookedAt() {
        Authenticator authenticator = new Authenticator(new OneUser(), AnonymousAccess.EVERYBODY);
        for (String header : List.of("Bearer ann's", "Basic YW5uOnM6Mw==")) {
            var remote = new Request.Client(InetAddress.ofLiteral("10.0.0.1"), false, "node", false);
            var request = new Request(
                    "GET",
                    "/metrics",
                    "",
                    new DefaultHttpHeaders().set("Authorization", header),
                    ByteBuffer.allocate(0),
                    remote);

            assertThatThrownBy(() -> authenticator.user(request)).hasMessageContaining("over https only");
        }
        assertThat(new HttpCredentials.Login("ann", "secret")).hasToString("ann");
    }
}
