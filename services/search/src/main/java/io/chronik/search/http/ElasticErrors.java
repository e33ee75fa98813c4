package io.chronik.search.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.node.SearchErrors;
import java.util.LinkedHashMap;
import java.util.Map;

/// Gives the errors of the HTTP port the format of Elasticsearch.
final class ElasticErrors {
    private static final String TYPE = "type";

    private ElasticErrors() {}

    static HttpError of(SearchRefused error) {
        return new HttpError(error.status(), String.valueOf(error.getMessage())).withDetail(TYPE, error.type());
    }

    static String type(HttpError error) {
        return error.detail(TYPE)
                .map(Object::toString)
                .orElse(
                        switch (error.status()) {
                            case 401, 403 -> "security_exception";
                            case 429 -> "es_rejected_execution_exception";
                            case 503 -> "cluster_block_exception";
                            case 500 -> "exception";
                            default -> "illegal_argument_exception";
                        });
    }

    static Response format(HttpError error) {
        return withBody(error, SearchErrors.body(error.status(), type(error), String.valueOf(error.getMessage())));
    }

    /// Keeps the error's headers, and the details that the console needs.
    static Response withBody(HttpError error, Map<String, Object> fields) {
        Map<String, Object> body = new LinkedHashMap<>(fields);
        body.putAll(error.details());
        body.remove(TYPE);
        return new Response(error.status(), Response.JSON, false, error.toJson().headers(), Response.jsonBody(body));
    }
}
