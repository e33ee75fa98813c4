package io.chronik.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.base.JsonFactories;
import io.chronik.host.isolation.Causes;
import io.chronik.protocol.Failure;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.JdkTls;
import io.chronik.tls.Pem;
import io.chronik.tls.https.HttpCall;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Requests to Kubernetes' API server, as the pod's service account and within its namespace. They block, and throw
/// a [Failure] with the server's reason.
final class KubernetesApi implements AutoCloseable {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactories.create());

    private final String server;
    private final String namespace = read("namespace");
    private final HttpClient http;

    KubernetesApi() {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null) throw new Failure("the variable KUBERNETES_SERVICE_HOST is not set");
        server = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + System.getenv("KUBERNETES_SERVICE_PORT");
        try {
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .sslContext(JdkTls.ofClient(Pem.certificatesIfAny(read("ca.crt"), "ca.crt")))
                    .build();
        } catch (InvalidKeysException e) {
            throw new Failure("cannot use the service account's CA: " + e.getMessage(), e);
        }
    }

    /// `resource` is a path below the namespace, such as `pods/chronik-0`.
    JsonNode get(String resource) {
        return send("GET", resource, null);
    }

    /// A JSON merge patch, in which null removes a field.
    void patch(String resource, Map<String, ?> changes) {
        send("PATCH", resource, changes);
    }

    /// Fails if the object has been replaced. The chart's admission policy requires the propagation policy.
    void delete(String resource, String uid) {
        send("DELETE", resource, Map.of("propagationPolicy", "Background", "preconditions", Map.of("uid", uid)));
    }

    private JsonNode send(String method, String resource, @Nullable Object body) {
        String group = resource.startsWith("statefulsets") ? "/apis/apps/v1" : "/api/v1";
        try {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(server + group + "/namespaces/" + namespace + "/" + resource))
                    // The kubelet renews the token.
                    .header("Authorization", "Bearer " + read("token"))
                    .header(
                            "Content-Type",
                            method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                    .method(
                            method,
                            HttpRequest.BodyPublishers.ofString(body == null ? "" : JSON.writeValueAsString(body)))
                    .build();
            HttpResponse<byte[]> response =
                    HttpCall.send(http, request, HttpResponse.BodyHandlers.ofByteArray(), TIMEOUT);
            JsonNode result = JSON.readTree(response.body());
            if (response.statusCode() / 100 == 2) return result;
            throw new Failure("Kubernetes rejected " + method + " " + resource + ": "
                    + result.path("message").asText());
        } catch (IOException e) {
            throw new Failure("a request to Kubernetes at " + server + " failed: " + Causes.describe(e), e);
        }
    }

    private static String read(String file) {
        try {
            return Files.readString(ACCOUNT.resolve(file)).strip();
        } catch (IOException e) {
            throw new Failure("cannot read the pod's service account: " + Causes.describe(e), e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
