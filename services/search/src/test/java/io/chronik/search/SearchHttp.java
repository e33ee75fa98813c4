package io.chronik.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.server.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;

/// A client of one node's HTTP port. Single quotes in bodies stand for double ones.
///
/// @param user has the password `secret`; empty for an anonymous client
record SearchHttp(String address, String user) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final JsonMapper JSON = new JsonMapper();

    record Result(int status, String text) {
        JsonNode json() {
            try {
                return JSON.readTree(text);
            } catch (JsonProcessingException e) {
                throw new AssertionError(text, e);
            }
        }

        JsonNode ok() {
            assertThat(status).as(text).isEqualTo(200);
            return json();
        }

        /// One field of each hit.
        List<String> hits(String pointer) {
            return ok().at("/hits/hits")
                    .valueStream()
                    .map(hit -> hit.at(pointer).asText())
                    .toList();
        }

        void isError(int expected, String... parts) {
            assertThat(status).as(text).isEqualTo(expected);
            assertThat(text).contains(parts);
        }
    }

    static SearchHttp of(TestCluster cluster, int node) {
        return new SearchHttp(cluster.node(node).httpAddress().orElseThrow().toString(), "");
    }

    SearchHttp as(String name) {
        return new SearchHttp(address, name);
    }

    Result get(String path) {
        return send("GET", path, "");
    }

    Result post(String path, String body) {
        return send("POST", path, body);
    }

    long count(String topics) {
        return get("/" + topics + "/_count").ok().path("count").asLong();
    }

    /// The copies of a topic's index as `NODE:STATE:DOCUMENTS`.
    List<String> copies(String topic) {
        return get("/v1/search/indexes")
                .ok()
                .path("indexes")
                .valueStream()
                .filter(copy -> copy.path("topic").asText().equals(topic))
                .map(copy -> copy.path("node") + ":" + copy.path("state").asText() + ":" + copy.path("documents"))
                .toList();
    }

    Result send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!user.isEmpty())
            request.header(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
        HttpResponse<String> response = CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return new Result(response.statusCode(), response.body());
    }
}
