package io.chronik.search.http;

import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// What the clients of Elasticsearch and OpenSearch check before they use a server. It reveals nothing of the cluster.
final class ProductInfo {
    private static final String ELASTICSEARCH = """
            {"name":"chronik","cluster_name":"chronik","version":{"number":"9.0.0","build_flavor":"default"},\
            "tagline":"Chronik serves the reading subset of this API."}
            """;
    private static final String OPENSEARCH =
            ELASTICSEARCH.replace("\"9.0.0\"", "\"3.0.0\",\"distribution\":\"opensearch\"");

    private ProductInfo() {}

    /// Elasticsearch's clients reject a response without this header.
    static Response marked(Response response) {
        return response.withHeader("X-Elastic-Product", "Elasticsearch");
    }

    /// The response to `info` and `ping`. The root has other uses, so there it is only for these clients.
    static Optional<Response> of(Request request) {
        String agent = request.header("User-Agent").toLowerCase(Locale.ROOT);
        boolean isOpenSearch = agent.startsWith("opensearch");
        boolean isClient = isOpenSearch
                || agent.startsWith("elasticsearch")
                || request.header("Accept").contains("vnd.elasticsearch");
        boolean isRoot = request.path().equals("/")
                ? isClient
                : List.of(SearchRoutes.PREFIX, SearchRoutes.PREFIX + "/").contains(request.path());
        if (!request.isRead() || !isRoot) return Optional.empty();
        byte[] body = (isOpenSearch ? OPENSEARCH : ELASTICSEARCH).getBytes(StandardCharsets.UTF_8);
        return Optional.of(marked(new Response(200, Response.JSON, false, Map.of(), out -> out.write(body))));
    }
}
