package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.base.Digests;
import io.chronik.host.isolation.JarAccess;
import io.chronik.http.AccessLevel;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.Route.BodyType;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Serves the console's static files from the class path. They are the same for all users and reveal nothing about the
/// cluster, so they are public.
final class Assets {
    private static final String PREFIX = "/console/";
    private static final String INDEX = "index.html";
    private static final String WEB_JARS = "/META-INF/resources/webjars/";
    private static final Map<String, String> LIBRARIES = Map.of(
            "lib/preact.js",
            WEB_JARS + "preact/10.28.0/dist/preact.umd.js",
            "lib/hooks.js",
            WEB_JARS + "preact/10.28.0/hooks/dist/hooks.umd.js",
            "lib/uplot.js",
            WEB_JARS + "uplot/1.6.30/dist/uPlot.iife.min.js",
            "lib/uplot.css",
            WEB_JARS + "uplot/1.6.30/dist/uPlot.min.css");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");
    private static final Pattern NAME = Pattern.compile("(?:[a-z]+/)?[a-z-]+\\.(html|js|css|svg)");

    /// The page loads nothing from other sites, sends nothing to them, cannot be framed, and cannot turn text into
    /// markup.
    private static final Map<String, String> HEADERS = Map.of(
            "Content-security-policy",
            "default-src 'self'; script-src 'self' '" + inlineScriptHash() + "'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script'",
            "Referrer-policy",
            "same-origin");

    /// The cache has only files that exist, so requests cannot make it grow.
    private static final Map<String, byte[]> CACHE = new ConcurrentHashMap<>();

    private Assets() {}

    static Response index() {
        return find(INDEX).orElseThrow();
    }

    static List<Route> routes() {
        Parameter file = Parameter.text("file", "The name of the file.");
        Parameter directory = Parameter.text("directory", "`pages` or `lib`.");
        return List.of(route("{file}", file), route("{directory}/{file}", directory, file));
    }

    private static Route route(String pattern, Parameter... parameters) {
        return Route.get(PREFIX + pattern, AccessLevel.PUBLIC, "Returns a static file of the console.")
                .with(parameters)
                .onlyIf(request -> find(request).isPresent())
                .raw(
                        TYPES.values().stream().sorted().map(BodyType::of).toList(),
                        call -> find(call.request()).orElseThrow());
    }

    private static Optional<Response> find(Request request) {
        return find(request.path().substring(PREFIX.length()));
    }

    private static Optional<Response> find(String name) {
        Matcher known = NAME.matcher(name);
        if (!known.matches()) return Optional.empty();
        return Optional.ofNullable(CACHE.computeIfAbsent(
                        name, _ -> JarAccess.read(() -> content(name)).orElse(null)))
                .map(bytes -> new Response(
                        200, TYPES.get(known.group(1)) + "; charset=utf-8", true, HEADERS, out -> out.write(bytes)));
    }

    private static Optional<byte[]> content(String name) throws IOException {
        if (name.equals(DemoQuestion.MODULE))
            return Optional.of(DemoQuestion.module().getBytes(UTF_8));
        if (name.equals(PageRegistry.MODULE))
            return Optional.of(
                    PageRegistry.module(Assets.class.getClassLoader()).getBytes(UTF_8));
        try (InputStream in = Assets.class.getResourceAsStream(LIBRARIES.getOrDefault(name, name))) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        }
    }

    private static String inlineScriptHash() {
        try (InputStream in = requireNonNull(Assets.class.getResourceAsStream(INDEX))) {
            String script = new String(in.readAllBytes(), UTF_8).replaceFirst("(?s).*?<script>(.*?)</script>.*", "$1");
            byte[] hash = Digests.sha256().digest(script.getBytes(UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(hash);
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + INDEX, e);
        }
    }
}
