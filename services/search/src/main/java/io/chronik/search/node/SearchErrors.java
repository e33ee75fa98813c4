package io.chronik.search.node;

import io.chronik.protocol.Json;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Errors in the format of Elasticsearch.
public final class SearchErrors {
    private SearchErrors() {}

    public static Map<String, Object> body(int status, String type, String reason) {
        record Cause(String type, String reason) {}
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("root_cause", List.of(new Cause(type, reason)));
        error.put("type", type);
        error.put("reason", reason);
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("error", error);
        body.put("status", status);
        return body;
    }

    static SearchResponse.Reply reply(SearchRefused error) {
        return new SearchResponse.Reply(
                error.status(), Json.line(body(error.status(), error.type(), String.valueOf(error.getMessage()))));
    }

    static SearchRefused unavailable(String reason) {
        return new SearchRefused(503, "no_shard_available_action_exception", reason);
    }
}
