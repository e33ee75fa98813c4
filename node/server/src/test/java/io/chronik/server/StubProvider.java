package io.chronik.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.chronik.protocol.Json;
import io.chronik.tls.TestCa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// An OpenID Connect provider on loopback that logs everybody in as [#claims]. It checks PKCE, the redirect URI and
/// the client, and takes a code once.
public final class StubProvider implements AutoCloseable {
    public static final String CLIENT = "chronik";
    /// As a value, it leaves a claim or a field out.
    public static final Object ABSENT = Optional.empty();

    /// Where the device endpoint takes the client's secret from.
    public enum DeviceClient {
        ANYWHERE,
        FORM,
        HEADER,
        /// It rejects a request that names the client in both.
        FORM_OR_HEADER
    }

    public final Map<String, Object> claims = new ConcurrentHashMap<>(Map.of("sub", "17", "preferred_username", "ann"));
    public final Map<String, Object> userInfo = new ConcurrentHashMap<>(Map.of("sub", "17"));
    public final Map<String, Object> metadata = new ConcurrentHashMap<>();
    /// Replaces fields of the token response.
    public final Map<String, Object> response = new ConcurrentHashMap<>();
    /// The errors of the next token requests.
    public final Queue<String> errors = new ConcurrentLinkedQueue<>();
    public final AtomicInteger requests = new AtomicInteger();
    public volatile String secret = "";
    public volatile String devicePageField = "verification_uri";
    public volatile DeviceClient deviceClient = DeviceClient.ANYWHERE;
    public volatile boolean isDown;
    /// Each response waits for it, after its headers.
    public volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
    private final HttpServer server;
    private final String url;
    private volatile KeyPair key = newKey();

    public StubProvider() throws IOException {
        this(HttpServer.create(), "http");
    }

    private StubProvider(HttpServer server, String scheme) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 100);
        url = scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/main";
        advertise(url);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/main/", this::serve);
        server.start();
    }

    public static StubProvider withTls(TestCa authority) throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(authority.issue("CN=localhost").store("JKS", "secret"), "secret".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new StubProvider(server, "https");
    }

    public String url() {
        return url;
    }

    public void advertise(String issuer) {
        claims.put("iss", issuer);
        metadata.putAll(Map.of("issuer", issuer, "jwks_uri", issuer + "/keys"));
        for (String name : List.of("authorization", "token", "userinfo", "device_authorization", "end_session"))
            metadata.put(name + "_endpoint", issuer + "/" + name);
    }

    public void rotateKey() {
        key = newKey();
    }

    /// The code that a browser would bring back from `page`.
    public String authorize(String page) {
        return newCode(fields(URI.create(page).getRawQuery()));
    }

    /// A token with [#claims] and `more`.
    public String token(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(claims);
        all.putAll(more);
        return sign(all);
    }

    /// A token with only these claims, besides a default issuer, audience and times.
    public String sign(Map<String, ?> only) {
        long now = System.currentTimeMillis() / 1_000;
        Map<String, Object> all = new HashMap<>(
                Map.of("iss", claims.getOrDefault("iss", url), "aud", CLIENT, "iat", now, "exp", now + 3_600));
        all.putAll(only);
        String signed = base64(Json.line(Map.of("alg", "ES256", "kid", keyId())).getBytes(UTF_8)) + "."
                + base64(Json.line(all).getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(key.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.incrementAndGet();
            Map<String, String> form = fields(exchange.getRequestURI().getRawQuery() + "&"
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String path = exchange.getRequestURI().getPath().substring("/main/".length());
            String basic = exchange.getRequestHeaders().getFirst("Authorization");
            if (isDown) {
                exchange.sendResponseHeaders(503, -1);
                return;
            }
            if (path.equals("authorization")) {
                exchange.getResponseHeaders()
                        .set(
                                "Location",
                                form.get("redirect_uri") + "?code=" + newCode(form) + "&session_state=s&state="
                                        + form.get("state"));
                exchange.sendResponseHeaders(302, -1);
                return;
            }
            Map<String, ?> body = switch (path) {
                case ".well-known/openid-configuration" -> metadata;
                case "keys" -> Map.of("keys", List.of(publicKey()));
                case "userinfo" -> userInfo;
                case "device_authorization" -> beginOnDevice(form, basic);
                case "token" -> redeem(form, basic);
                default -> Map.of("error", "not_found");
            };
            exchange.sendResponseHeaders(body.containsKey("error") ? 400 : 200, 0);
            exchange.getResponseBody().flush();
            if (gate.join()) Json.send(body, exchange.getResponseBody());
        }
    }

    private Map<String, ?> beginOnDevice(Map<String, String> form, @Nullable String basic) {
        boolean isAccepted = switch (deviceClient) {
            case ANYWHERE -> isClient(form, basic);
            case FORM -> isClient(form, null);
            case HEADER -> basic != null && isClient(form, basic);
            case FORM_OR_HEADER -> isClient(form, basic) && (basic == null || !form.containsKey("client_id"));
        };
        if (!isAccepted) return Map.of("error", "invalid_client");
        return Map.of(
                "device_code", newCode(form), "user_code", "AB-CD", devicePageField, url + "/confirm", "interval", 1);
    }

    private boolean isClient(Map<String, String> form, @Nullable String basic) {
        String client = basic == null
                ? form.get("client_id") + ":" + form.getOrDefault("client_secret", "")
                : URLDecoder.decode(
                        new String(Base64.getDecoder().decode(basic.substring("Basic ".length())), UTF_8), UTF_8);
        return client.equals(CLIENT + ":" + secret);
    }

    private Map<String, ?> redeem(Map<String, String> form, @Nullable String basic) {
        if (!isClient(form, basic)) return new HashMap<>(Map.of("error", "invalid_client"));
        String error = errors.poll();
        if (error != null) return new HashMap<>(Map.of("error", error));
        Map<String, String> asked = codes.remove(form.getOrDefault("code", form.getOrDefault("device_code", "")));
        if (asked == null
                || !Objects.equals(asked.get("redirect_uri"), form.get("redirect_uri"))
                || !hash(form.getOrDefault("code_verifier", "")).equals(asked.get("code_challenge")))
            return new HashMap<>(Map.of("error", "invalid_grant"));
        Map<String, Object> tokens = new HashMap<>(Map.of(
                "access_token",
                "opaque",
                "scope",
                asked.getOrDefault("scope", ""),
                "id_token",
                token(Map.of("nonce", claims.getOrDefault("nonce", Optional.ofNullable(asked.get("nonce")))))));
        tokens.putAll(response);
        return tokens;
    }

    private String newCode(Map<String, String> request) {
        String code = UUID.randomUUID().toString();
        codes.put(code, request);
        return code;
    }

    private Map<String, String> publicKey() {
        byte[] der = key.getPublic().getEncoded(); // It ends with the point.
        String x = base64(Arrays.copyOfRange(der, der.length - 64, der.length - 32));
        String y = base64(Arrays.copyOfRange(der, der.length - 32, der.length));
        return Map.of("kty", "EC", "crv", "P-256", "kid", keyId(), "x", x, "y", y);
    }

    private String keyId() {
        return hash(base64(key.getPublic().getEncoded()));
    }

    private static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, String> fields(String form) {
        return Stream.of(form.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    private static String hash(String text) {
        try {
            return base64(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        gate.complete(false);
        server.stop(0);
    }
}
