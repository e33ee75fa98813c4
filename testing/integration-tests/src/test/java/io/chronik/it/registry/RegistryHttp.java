package io.chronik.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// A plain HTTP client of one node's schema registry.
///
/// @param address host:port
/// @param headers sent with every request
public record RegistryHttp(String address, Map<String, String> headers) {
    public static final String TOPIC = "__chronik_schemas";
    public static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public record Reply(int status, String type, String body) {
        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (IOException e) {
                throw new AssertionError("not JSON: " + body, e);
            }
        }

        public JsonNode ok() {
            assertThat(status).as(body).isEqualTo(200);
            return json();
        }

        public int errorCode() {
            return json().path("error_code").asInt();
        }
    }

    public static RegistryHttp at(String address) {
        return new RegistryHttp(address, Map.of("Content-Type", MEDIA_TYPE));
    }

    public RegistryHttp with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new RegistryHttp(address, all);
    }

    /// A distinct Avro schema for each number. All of them are compatible with each other.
    public static String schema(int number) {
        return "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"f%d\",\"type\":\"int\",\"default\":0}]}"
                .formatted(number);
    }

    public Reply register(String subject, String schema) {
        return send(
                "POST",
                "/subjects/" + subject + "/versions",
                JSON.createObjectNode().put("schema", schema).toString());
    }

    public int idOf(String subject, String schema) {
        return register(subject, schema).ok().path("id").asInt();
    }

    public Reply get(String path) {
        return send("GET", path, "");
    }

    public void deletePermanently(String subject) {
        send("DELETE", "/subjects/" + subject, "").ok();
        send("DELETE", "/subjects/" + subject + "?permanent=true", "").ok();
    }

    /// @throws UncheckedIOException if the node does not respond
    public Reply send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .timeout(Duration.ofSeconds(60))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try {
            HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(
                    response.statusCode(),
                    response.headers().firstValue("Content-Type").orElse(""),
                    response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
