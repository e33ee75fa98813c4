package io.chronik.tls.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.chronik.host.text.TextFile;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.JdkTls;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// One HTTP or HTTPS request, bounded in time and size, for callers that are too rare to keep a client and its thread.
/// It uses the JVM's proxy, and follows no redirect.
public final class HttpCall {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private HttpCall() {}

    /// The certificates of a PEM file, at least one.
    public static List<X509Certificate> authorities(Path file) throws IOException {
        try {
            return Pem.certificates(TextFile.read(file), file.toString());
        } catch (InvalidKeysException bad) {
            throw new IOException(bad.getMessage(), bad);
        }
    }

    /// Blocks. Without `authorities`, it trusts those of the JVM.
    ///
    /// @throws IOException with a reason for people; an `SSLException` if TLS has failed
    public static HttpResponse<String> send(HttpRequest request, List<X509Certificate> authorities, Duration timeout)
            throws IOException {
        HttpClient client = client(authorities);
        var body = HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(UTF_8), MAX_RESPONSE_BYTES);
        try {
            // A request's own timeout would not cover the body.
            return client.sendAsync(request, body).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + timeout.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw switch (requireNonNullElse(e.getCause(), e)) {
                case SSLException tls -> new SSLException("TLS failed: " + tls.getMessage(), e);
                case ConnectException _ -> new IOException("cannot connect", e);
                case Throwable other -> new IOException(requireNonNullElse(other.getMessage(), other.toString()), e);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            client.shutdownNow();
        }
    }

    private static HttpClient client(List<X509Certificate> authorities) throws IOException {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        try {
            return (authorities.isEmpty() ? builder : builder.sslContext(JdkTls.ofClient(authorities))).build();
        } catch (InvalidKeysException bad) {
            throw new IOException(bad.getMessage(), bad);
        }
    }
}
