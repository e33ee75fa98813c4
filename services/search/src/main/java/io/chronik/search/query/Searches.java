package io.chronik.search.query;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.protocol.SearchContext;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.EmptyIndex;
import io.chronik.search.query.scope.FieldAccess;
import io.chronik.search.query.scope.SearchScope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.lucene.search.IndexSearcher;
import org.jspecify.annotations.Nullable;

/// Serves `_search` and `_mapping`. Thread-safe. A request that cannot be served gets an error in Elasticsearch's
/// shape.
public record Searches(IndexView.Source indexes, InstantSource clock) {
    /// Blocks until the search ends or reaches its timeout. An interrupt cancels it.
    ///
    /// @param log reads the hits in the caller's name, and stays open
    /// @param topics exact names
    public SearchResponse.Reply search(TopicSource log, boolean readsAllSchemas, List<String> topics, String body) {
        try {
            Element request = SearchRun.parse(body);
            SearchDeadline deadline = new SearchDeadline(clock, request.find("timeout"), fixedNowMs(request));
            List<ScannedTopic> readable = new ArrayList<>();
            for (String topic : new TreeSet<>(topics))
                readable.add(log.find(topic).orElseThrow(() -> notFound(topic)));
            try (var views = new SearchViews(indexes, readable, request, deadline)) {
                List<IndexView> open = views.open();
                Map<String, FieldAccess> access = new HashMap<>();
                for (int i = 0; !readsAllSchemas && i < open.size(); i++)
                    access.put(open.get(i).topic(), new ReadableFields(open.get(i), log, readable.get(i), deadline));
                if (open.isEmpty()) open.add(new EmptyIndex());
                try (SearchScope scope =
                        new SearchScope(open, view -> access.getOrDefault(view.topic(), FieldAccess.ALL), deadline)) {
                    return new SearchResponse.Reply(200, new SearchRun(scope, request, views).respond(log, readable));
                } finally {
                    // This also replaces any exception that damage has caused, so that another copy is tried.
                    for (IndexView view : open) view.requireIntact();
                }
            }
        } catch (SearchRefused e) {
            return error(e);
        } catch (IndexSearcher.TooManyClauses _) {
            return error(new SearchRefused(
                    400,
                    "too_many_clauses",
                    "The query has more than " + SearchScope.MAX_CLAUSES + " clauses. A word counts once for each field"
                            + " that has it, so use fewer words or name the fields."));
        } catch (Failure | IOException | UncheckedIOException e) {
            return error(refusal(e));
        }
    }

    /// @param log reads in the caller's name; null if the caller may read all schemas
    public SearchResponse.Reply mapping(@Nullable TopicSource log, List<String> topics) {
        SearchDeadline deadline = new SearchDeadline(clock, Optional.empty(), Optional.empty());
        Map<String, Object> response = new TreeMap<>();
        for (String topic : topics) {
            try (IndexView index = indexes.open(topic)) {
                FieldAccess access = log == null
                        ? FieldAccess.ALL
                        : new ReadableFields(
                                index,
                                log,
                                log.find(topic)
                                        .filter(found -> found.id().equals(index.topicId()))
                                        .orElseThrow(() -> notFound(topic)),
                                deadline);
                Set<String> shown = access.readable(index.mapping().fields().keySet());
                response.put(topic, MappingResponse.of(index, shown));
            } catch (Failure | UncheckedIOException e) {
                return error(refusal(e));
            } catch (SearchRefused e) {
                return error(e);
            }
        }
        return new SearchResponse.Reply(200, Json.line(response));
    }

    private static Optional<Long> fixedNowMs(Element request) {
        return request.find(SearchContext.MEMBER)
                .flatMap(context -> context.find(SearchContext.NOW_MS))
                .map(now -> Numbers.saturated(now.number()));
    }

    private static SearchRefused refusal(Exception e) {
        String reason = e instanceof Failure ? String.valueOf(e.getMessage()) : "Cannot read the index: " + e;
        return e.getCause() instanceof AuthorizationException
                ? new SearchRefused(403, "security_exception", reason)
                : new SearchRefused(503, "unavailable_shards_exception", reason);
    }

    static SearchRefused notFound(String topic) {
        return new SearchRefused(404, "index_not_found_exception", "no such index " + Element.quote(topic));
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
