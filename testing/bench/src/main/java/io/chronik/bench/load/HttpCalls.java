package io.chronik.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;

/// Calls a node's HTTP API or a schema registry over persistent connections, as the Java serializers do. Thread-safe.
public record HttpCalls(String address) {
    /// The most threads that get a persistent connection each.
    public static final int MAX_CONNECTIONS = 16;

    private static final int TIMEOUT_MS = 60_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    static {
        System.setProperty("http.maxConnections", Integer.toString(MAX_CONNECTIONS));
    }

    /// Registers an Avro schema, and returns its id.
    public int register(String subject, String schema) {
        return register(subject, "AVRO", schema);
    }

    public int register(String subject, String type, String schema) {
        return post(
                        "/subjects/" + subject + "/versions",
                        JSON.valueToTree(Map.of("schemaType", type, "schema", schema))
                                .toString())
                .required("id")
                .asInt();
    }

    /// @throws UncheckedIOException unless the status is 200
    public JsonNode post(String path, String json) {
        try {
            HttpURLConnection connection = open(path);
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.getOutputStream().write(json.getBytes(UTF_8));
            return read(connection);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String schema(int id) {
        return get("/schemas/ids/" + id).required("schema").asText();
    }

    /// @throws UncheckedIOException unless the status is 200
    public JsonNode get(String path) {
        try {
            return read(open(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The same for a response that is not JSON.
    public String text(String path) {
        try {
            HttpURLConnection connection = open(path);
            connection.setRequestProperty("Accept", "text/plain");
            return new String(body(connection), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpURLConnection open(String path) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://" + address + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "application/json");
        return connection;
    }

    private static JsonNode read(HttpURLConnection connection) throws IOException {
        return JSON.readTree(body(connection));
    }

    private static byte[] body(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = body == null ? new byte[0] : body.readAllBytes();
            if (status != 200) throw new IOException("HTTP " + status + ": " + new String(bytes, UTF_8));
            return bytes;
        }
    }
}
