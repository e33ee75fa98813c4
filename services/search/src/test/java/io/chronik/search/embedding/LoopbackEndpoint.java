package io.chronik.search.embedding;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.chronik.base.JsonFactories;
import io.chronik.search.protocol.IndexingSettings.EmbeddingEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;

/// An OpenAI-compatible endpoint. The embedding of a text is `[its length, 1]`, and errors quote the API key.
public final class LoopbackEndpoint implements AutoCloseable {
    public static final String KEY = "sk-secret";

    /// In place of a status: the response starts and never ends.
    public static final int HANG = 0;

    public final List<List<String>> requests = new CopyOnWriteArrayList<>();
    public volatile ToIntFunction<List<String>> status = _ -> 200;

    volatile String retryAfter = "";
    private final HttpServer server;

    static {
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    public LoopbackEndpoint() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/v1/embeddings", this::respond);
        server.start();
    }

    public EmbeddingEndpoint settings(String model, long timeoutMs) {
        return new EmbeddingEndpoint(url() + "/v1/embeddings", model, Optional.of(KEY), 8, timeoutMs);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(HttpExchange exchange) throws IOException {
        List<String> texts = new ArrayList<>();
        try (JsonParser json =
                JsonFactories.create().createParser(exchange.getRequestBody().readAllBytes())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING && json.getParsingContext().inArray()) texts.add(json.getText());
            }
        }
        requests.add(texts);
        boolean isKnown = ("Bearer " + KEY).equals(exchange.getRequestHeaders().getFirst("Authorization"));
        int code = isKnown ? status.applyAsInt(texts) : 401;
        if (code == HANG) {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
            return;
        }
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++)
            entries.addFirst("{\"embedding\":[" + texts.get(i).length() + ",1],\"index\":" + i + "}");
        String body = code == 200
                ? "{\"usage\":{},\"data\":[" + String.join(",", entries) + "]}"
                : "{\"error\":\"no luck for " + KEY + " with " + texts + "\"}";
        if (!retryAfter.isEmpty()) exchange.getResponseHeaders().set("Retry-After", retryAfter);
        exchange.sendResponseHeaders(code, body.getBytes(UTF_8).length);
        try (exchange) {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
