package io.chronik.tls.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.chronik.host.text.TextFile;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.JdkTls;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// Sends HTTP or HTTPS requests whose time is bounded, including that of the response's body. The methods block.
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

    /// Sends one request with a client of its own, for callers that are too rare to keep one and its thread. It uses
    /// the JVM's proxy, and follows no redirect. Without `authorities`, it trusts those of the JVM.
    public static HttpResponse<String> send(HttpRequest request, List<X509Certificate> authorities, Duration timeout)
            throws IOException {
        HttpClient client = client(authorities);
        try {
            return send(
                    client, request, BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), MAX_RESPONSE_BYTES), timeout);
        } finally {
            client.shutdownNow();
        }
    }

    /// @throws IOException with a reason for people. It is an `HttpTimeoutException`, an `SSLException`, a
    ///     `ConnectException` or an `InterruptedIOException` if that is the cause.
    public static <T> HttpResponse<T> send(
            HttpClient client, HttpRequest request, BodyHandler<T> body, Duration timeout) throws IOException {
        Future<HttpResponse<T>> response = client.sendAsync(request, body);
        try {
            // A request's own timeout would not cover the body.
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new HttpTimeoutException("no response within " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw switch (requireNonNullElse(e.getCause(), e)) {
                case SSLException tls -> new SSLException("TLS failed: " + tls.getMessage(), e);
                case ConnectException _ -> (IOException) new ConnectException("cannot connect").initCause(e);
                case Throwable other -> new IOException(requireNonNullElse(other.getMessage(), other.toString()), e);
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            response.cancel(true);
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
