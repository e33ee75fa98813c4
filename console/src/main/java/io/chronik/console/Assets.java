package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.server.http.HttpServer.Content;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files of the page, from the jars. They are the same for everybody and tell nothing of a cluster.
final class Assets {
    private static final String WEB_JARS = "/META-INF/resources/webjars/";
    private static final Map<String, String> LIBRARIES = Map.of(
            "lib/preact.js",
            WEB_JARS + "preact/10.27.2/dist/preact.umd.js",
            "lib/hooks.js",
            WEB_JARS + "preact/10.27.2/hooks/dist/hooks.umd.js",
            "lib/uplot.js",
            WEB_JARS + "uplot/1.6.30/dist/uPlot.iife.min.js",
            "lib/uplot.css",
            WEB_JARS + "uplot/1.6.30/dist/uPlot.min.css");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");
    private static final Pattern NAME = Pattern.compile("(?:[a-z]+/)?[a-z-]+\\.(html|js|css|svg)");

    private static final String INDEX = "index.html";

    /// Nothing comes from elsewhere, goes elsewhere or frames the page, and no text becomes markup.
    private static final Map<String, String> HEADERS = Map.of(
            "Content-security-policy",
            "default-src 'self'; script-src 'self' '" + inlineScriptHash() + "'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script'",
            "Referrer-policy",
            "same-origin");

    private Assets() {}

    private static String inlineScriptHash() {
        try (InputStream in = requireNonNull(Assets.class.getResourceAsStream(INDEX))) {
            String script = new String(in.readAllBytes(), UTF_8).replaceFirst("(?s).*?<script>(.*?)</script>.*", "$1");
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(script.getBytes(UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(hash);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IllegalStateException("cannot read " + INDEX, e);
        }
    }

    static Content index() {
        return find(INDEX).orElseThrow();
    }

    static Optional<Content> find(String name) {
        Matcher known = NAME.matcher(name);
        if (!known.matches()) return Optional.empty();
        return Optional.ofNullable(Assets.class.getResource(LIBRARIES.getOrDefault(name, name)))
                .map(file -> new Content(200, TYPES.get(known.group(1)) + "; charset=utf-8", true, HEADERS, out -> {
                    try (InputStream in = file.openStream()) {
                        in.transferTo(out);
                    }
                }));
    }
}
