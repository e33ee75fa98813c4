package io.chronik.search.embedding;

import io.chronik.search.embedding.EmbeddingFailed.Kind;
import io.chronik.search.protocol.IndexingSettings.EmbeddingEndpoint;
import io.chronik.tls.https.HttpCall;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends single requests to the embedding endpoint, without retries. Thread-safe.
public final class EmbeddingClient implements AutoCloseable {
    /// Longer texts are cut. Most models read far less.
    public static final int MAX_TEXT_CHARS = 8_000;

    /// 4,096 numbers with all of their digits, and indented.
    private static final long MAX_BYTES_PER_VECTOR = 256 << 10;

    private static final int MAX_DETAIL_CHARS = 300;

    /// Fewer than a node's concurrent searches, so that an endpoint that hangs cannot occupy them all.
    private static final int MAX_QUERIES = 4;

    private static final long QUERY_WAIT_MS = 1_000;

    private final Semaphore queries = new Semaphore(MAX_QUERIES, true);
    private final EmbeddingEndpoint endpoint;
    private final HttpClient http;
    private final InstantSource clock;
    private volatile @Nullable RequestedPause pause;

    /// No request is sent before `end`, for any index or query.
    private record RequestedPause(Instant end, String reason) {}

    public EmbeddingClient(EmbeddingEndpoint endpoint) {
        this(endpoint, InstantSource.system());
    }

    EmbeddingClient(EmbeddingEndpoint endpoint, InstantSource clock) {
        this.clock = clock;
        this.endpoint = endpoint;
        // Some model servers cannot handle the upgrade to HTTP/2. Redirects are not followed.
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    public EmbeddingEndpoint endpoint() {
        return endpoint;
    }

    /// Blocks for at most a second longer than the endpoint's timeout.
    ///
    /// @throws EmbeddingFailed if the request fails, or too many are in progress
    public float[] embedQuery(String text) {
        try {
            if (!queries.tryAcquire(QUERY_WAIT_MS, TimeUnit.MILLISECONDS))
                throw new EmbeddingFailed(
                        Kind.UNAVAILABLE,
                        "The embedding endpoint is still busy with " + MAX_QUERIES + " other queries.");
        } catch (InterruptedException _) {
            throw cancelled();
        }
        try {
            return embed(text);
        } finally {
            queries.release();
        }
    }

    float[] embed(String text) {
        return embed(List.of(text)).getFirst();
    }

    List<float[]> embed(List<String> texts) {
        RequestedPause asked = pause;
        if (asked != null && clock.instant().isBefore(asked.end()))
            throw new EmbeddingFailed(Kind.UNAVAILABLE, asked.reason());
        HttpResponse<byte[]> response = send(texts);
        int status = response.statusCode();
        if (status != 200) throw pauseIfAsked(response).orElseGet(() -> failure(status, response.body()));
        try {
            return EmbeddingJson.vectors(response.body(), texts.size());
        } catch (IOException _) {
            throw new EmbeddingFailed(
                    Kind.UNCLEAR, "The embedding endpoint's response does not have one embedding for each text.");
        }
    }

    private Optional<EmbeddingFailed> pauseIfAsked(HttpResponse<?> response) {
        int status = response.statusCode();
        Instant now = clock.instant();
        Duration wait =
                RetryAfter.parse(response.headers().firstValue("Retry-After").orElse(""), now);
        if (wait.isZero() || (status != 429 && status != 503)) return Optional.empty();
        String reason = "The embedding endpoint responded with HTTP " + status + ", and asked to wait until "
                + now.plus(wait).truncatedTo(ChronoUnit.SECONDS) + ".";
        pause = new RequestedPause(now.plus(wait), reason);
        return Optional.of(new EmbeddingFailed(Kind.UNAVAILABLE, reason));
    }

    static String prefix(String text, int maxChars) {
        if (text.length() <= maxChars) return text;
        return text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars);
    }

    private HttpResponse<byte[]> send(List<String> texts) {
        var body = HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), MAX_BYTES_PER_VECTOR * (texts.size() + 1));
        try {
            return HttpCall.send(http, request(texts), body, Duration.ofMillis(endpoint.timeoutMs()));
        } catch (HttpTimeoutException _) {
            throw new EmbeddingFailed(
                    Kind.UNCLEAR, "The embedding endpoint did not respond within " + endpoint.timeoutMs() + " ms.");
        } catch (ConnectException _) {
            throw new EmbeddingFailed(Kind.UNAVAILABLE, "Cannot connect to the embedding endpoint.");
        } catch (InterruptedIOException _) {
            throw cancelled();
        } catch (IOException e) {
            throw new EmbeddingFailed(
                    Kind.UNCLEAR, "The request to the embedding endpoint failed: " + detail("" + e.getMessage()));
        }
    }

    private static EmbeddingFailed cancelled() {
        Thread.currentThread().interrupt();
        return new EmbeddingFailed(Kind.UNAVAILABLE, "The request to the embedding endpoint was cancelled.");
    }

    private HttpRequest request(List<String> texts) {
        List<String> cut =
                texts.stream().map(text -> prefix(text, MAX_TEXT_CHARS)).toList();
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(EmbeddingJson.request(endpoint.model(), cut)));
            endpoint.apiKey().ifPresent(key -> request.header("Authorization", "Bearer " + key.strip()));
            return request.build();
        } catch (IllegalArgumentException _) {
            // Its message would quote the key.
            throw new EmbeddingFailed(
                    Kind.UNAVAILABLE, "The URL or the API key of the embedding endpoint has invalid characters.");
        }
    }

    /// OpenAI's clients are configured with the base URL, so that is accepted too.
    private URI uri() {
        String url = endpoint.url().replaceFirst("/+$", "");
        if (url.endsWith("/v1")) return URI.create(url + "/embeddings");
        URI uri = URI.create(endpoint.url());
        return uri.getRawQuery() == null && "".equals(URI.create(url).getRawPath())
                ? URI.create(url + "/v1/embeddings")
                : uri;
    }

    private EmbeddingFailed failure(int status, byte[] body) {
        String message = "The embedding endpoint responded with HTTP " + status;
        // Such a response may quote a part of the key.
        if (status == 401 || status == 403)
            return new EmbeddingFailed(Kind.UNAVAILABLE, message + ". Check chronik.search.embedding.api.key.");
        Kind kind = switch (status) {
            case 400, 413, 422 -> Kind.REJECTED;
            case 404, 408, 424, 500, 502, 504 -> Kind.UNCLEAR;
            default -> Kind.UNAVAILABLE;
        };
        // These are reported without a probe, and the body may quote a record.
        if (kind == Kind.UNAVAILABLE) return new EmbeddingFailed(kind, message + ".");
        String detail = detail(new String(body, StandardCharsets.UTF_8));
        return new EmbeddingFailed(kind, message + (detail.isEmpty() ? "." : ": " + detail));
    }

    private String detail(String text) {
        String key = endpoint.apiKey().orElse("").strip();
        String hidden = key.isEmpty() ? text : text.replace(key, "[hidden]");
        return prefix(hidden, MAX_DETAIL_CHARS).replaceAll("[\\p{Cc}\\s]+", " ").strip();
    }

    /// Requests that are in progress fail.
    @Override
    public void close() {
        http.shutdownNow();
    }
}
