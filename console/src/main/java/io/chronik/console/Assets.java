package io.chronik.console;

import io.chronik.server.http.AdminHttp.Content;
import java.io.InputStream;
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

    /// Nothing comes from elsewhere, goes elsewhere or frames the page, and no text becomes markup.
    private static final Map<String, String> HEADERS = Map.of(
            "Content-security-policy",
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'",
            "Referrer-policy",
            "same-origin");

    private Assets() {}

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
