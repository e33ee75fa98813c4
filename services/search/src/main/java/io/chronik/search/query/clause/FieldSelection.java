package io.chronik.search.query.clause;

import static java.util.Objects.requireNonNull;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import io.chronik.search.query.scope.Coverage;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchedTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.search.Query;

/// The fields that a list such as `["title^3", "address.*"]` selects.
final class FieldSelection {
    /// A pattern skips these, or a number in the search box would also find the records with that offset.
    private static final Set<String> POSITIONS = Set.of(Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP);

    private final Coverage coverage;
    private final List<String> patterns = new ArrayList<>();
    private final Map<String, Selected> fields = new LinkedHashMap<>();

    /// @param isLenient whether a value that does not fit the field is no error
    private record Selected(FieldRef field, float boost, boolean isLenient) {}

    interface FieldQuery {
        Query of(FieldRef field, boolean isLenient);
    }

    /// An empty list selects all fields.
    FieldSelection(SearchedTopic topic, List<Element> entries, boolean isLenient) {
        Glob.checkCount(entries);
        coverage = topic.coverage();
        for (Element entry : entries.isEmpty() ? List.of(new Element("fields", "*")) : entries) {
            String text = entry.text();
            int caret = text.lastIndexOf('^');
            String name = caret < 0 ? text : text.substring(0, caret);
            float boost = caret < 0 ? 1 : boost(text.substring(caret + 1));
            Glob pattern = new Glob(name);
            if (!pattern.hasWildcard()) {
                fields.put(name, new Selected(topic.field(name), boost, isLenient));
                continue;
            }
            patterns.add(name);
            Mapping mapping = topic.view().mapping();
            Map<String, String> matches = new LinkedHashMap<>();
            for (String path : mapping.fields().keySet()) {
                // Otherwise a word in an envelope could score twice.
                if (mapping.copiedPaths().contains(path) && pattern.matches(Mapping.PAYLOAD + path)) continue;
                String match = pattern.matches(path) || !mapping.has(path, FieldKind.KEYWORD)
                        ? path
                        : path + FieldRef.KEYWORD_SUFFIX;
                if (pattern.matches(match) && !POSITIONS.contains(path)) matches.put(path, match);
            }
            for (String path : topic.searchable(name, matches.keySet()))
                fields.computeIfAbsent(
                        requireNonNull(matches.get(path)), match -> new Selected(topic.knownField(match), boost, true));
        }
    }

    static float boost(String text) {
        return new Element("boost", Map.of("boost", text)).number("boost", 1, 0, QueryCompiler.MAX_BOOST);
    }

    /// Scores a document with its best field, plus `tieBreaker` times the others.
    Query search(float tieBreaker, FieldQuery query) {
        for (String pattern : patterns) {
            // The words of the fields beyond the limits are in a field of their own.
            if (new Glob(pattern).matches(Mapping.OVERFLOW)) coverage.onAllFields();
            else coverage.onPattern(pattern);
        }
        return Queries.bestOf(
                fields.values().stream()
                        .map(each -> Queries.boosted(query.of(each.field(), each.isLenient()), each.boost()))
                        .toList(),
                tieBreaker);
    }
}
