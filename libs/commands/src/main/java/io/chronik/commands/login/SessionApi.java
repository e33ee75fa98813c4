package io.chronik.commands.login;

import io.chronik.commands.client.TlsProbe;
import io.chronik.host.names.WebUrl;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.tls.https.HttpCall;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// A node's routes under `/v1/session`. Without `authorities`, the system's CAs are trusted.
record SessionApi(String url, List<X509Certificate> authorities) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    static SessionApi of(String url, Optional<Path> caFile) {
        try {
            return new SessionApi(url, caFile.isEmpty() ? List.of() : HttpCall.authorities(caFile.get()));
        } catch (IOException e) {
            throw new Failure("cannot read the CA certificates: " + e.getMessage(), e);
        }
    }

    /// The URL for what a user has typed, or copied from a browser. Without a scheme, it has TLS unless it is a local
    /// port without it.
    static String normalized(String written) {
        String bare = written.strip().replaceFirst("/*(#.*)?$", "");
        boolean hasScheme = bare.contains("://");
        URI url = WebUrl.parse(hasScheme ? bare : "https://" + bare)
                .filter(each -> each.getQuery() == null)
                .orElseThrow(
                        () -> new Failure("invalid URL; pass the console's, such as https://kafka.example.com:8080"));
        if (!WebUrl.isPrivate(url)) throw new Failure(url + " would reveal the login to the network; use https://");
        return !hasScheme && isLocalPlaintext(url) ? "http://" + bare : url.toString();
    }

    private static boolean isLocalPlaintext(URI url) {
        try {
            return WebUrl.isLoopback(url.getHost())
                    && url.getPort() > 0
                    && TlsProbe.certificates(url.getHost(), url.getPort()).isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    /// @throws IOException if another attempt may succeed
    JsonObject post(String path, Map<String, String> body) throws IOException {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(Json.line(body))));
    }

    void logOut(String token) throws IOException {
        var _ = send(request("").header("Chronik-Session", token).DELETE());
    }

    /// Empty for a node that is too old to say.
    Optional<String> clusterId() throws IOException {
        return send(request("")).find("cluster");
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + "/v1/session" + path))
                .header("Content-Type", "application/json");
    }

    private JsonObject send(HttpRequest.Builder request) throws IOException {
        HttpResponse<String> response;
        try {
            response = HttpCall.send(request.build(), authorities, TIMEOUT);
        } catch (IOException e) {
            String advice = e instanceof SSLException
                    ? "for a private CA, pass its certificate to `chronik login` with --ca-file"
                    : "check that this is the console's URL";
            throw new IOException(url + ": " + e.getMessage() + "; " + advice, e);
        }
        int status = response.statusCode();
        JsonObject body = response.body().startsWith("{") ? JsonObject.parse(response.body()) : JsonObject.EMPTY;
        if (status == 200 && response.body().startsWith("{")) return body;
        String reason = body.find("error")
                .orElse(url + " responded with status " + status
                        + ", and not as a node does; check its scheme and path");
        if (status >= 429) throw new IOException(reason);
        throw new Failure(reason);
    }
}
