package io.chronik.search.query;

import io.chronik.admin.Json;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.search.SearchResponse;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Serves `_search` and `_mapping`. Thread-safe. A request that cannot be served gets an error in Elasticsearch's
/// shape.
public final class Searches {
    private final IndexView.Source indexes;
    private final InstantSource clock;

    public Searches(IndexView.Source indexes, InstantSource clock) {
        this.indexes = indexes;
        this.clock = clock;
    }

    /// Blocks until the search ends or reaches its timeout. An interrupt cancels it.
    ///
    /// @param log reads the hits in the caller's name, and stays open
    /// @param topics exact names
    public SearchResponse.Reply search(TopicSource log, List<String> topics, String body) {
        return error(new SearchRefused(501, "unsupported_operation_exception", "No search at " + clock.instant()));
    }

    public SearchResponse.Reply mapping(List<String> topics) {
        Map<String, Object> response = new TreeMap<>();
        for (String topic : topics) {
            try (IndexView index = indexes.open(topic)) {
                response.put(topic, MappingResponse.of(index));
            } catch (SearchRefused e) {
                return error(e);
            }
        }
        return new SearchResponse.Reply(200, Json.line(response));
    }

    private static SearchResponse.Reply error(SearchRefused refusal) {
        Map<String, Object> cause = new LinkedHashMap<>();
        cause.put("type", refusal.type());
        cause.put("reason", refusal.getMessage());
        Map<String, Object> error = new LinkedHashMap<>(Map.of("root_cause", List.of(cause)));
        error.putAll(cause);
        return new SearchResponse.Reply(
                refusal.status(), Json.line(new TreeMap<>(Map.of("error", error, "status", refusal.status()))));
    }
}
