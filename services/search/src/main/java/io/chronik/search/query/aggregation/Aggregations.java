package io.chronik.search.query.aggregation;

import io.chronik.protocol.Json;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchScope;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/// The named aggregations of a request or of a bucket aggregation.
public final class Aggregations {
    private static final int MAX_DEPTH = 8;

    private final AggregationContext context;
    private final Map<String, Aggregation> byName = new LinkedHashMap<>();
    private final Map<String, String> metas = new HashMap<>();

    /// Validates all of them, and runs none.
    public static Aggregations of(SearchScope scope, Element request) throws IOException {
        return new Aggregations(new AggregationContext(scope), request, 1);
    }

    private Aggregations(AggregationContext context, Element parent, int depth) throws IOException {
        this.context = context;
        for (Element named :
                parent.find("aggs", "aggregations").map(Element::members).orElse(List.of())) {
            if (depth > MAX_DEPTH)
                throw SearchRefused.invalid("Aggregations may be nested at most " + MAX_DEPTH + " levels deep.");
            if (depth > 1
                    && List.of("key", "key_as_string", "doc_count", "from", "to")
                            .contains(named.name()))
                throw named.invalid("cannot name a nested aggregation, because a bucket has a field of that name");
            context.countAggregation();
            Element body = named.without("aggs", "aggregations", "meta").onlyMember("aggregation type");
            byName.put(named.name(), parse(context, body, new Aggregations(context, named, depth + 1)));
            named.find("meta").ifPresent(meta -> metas.put(named.name(), Json.line(meta.value())));
        }
    }

    private static Aggregation parse(AggregationContext context, Element body, Aggregations children)
            throws IOException {
        Aggregation aggregation = switch (body.name()) {
            case "terms" -> new TermsAggregation(context, body, children);
            case "range" -> new RangeAggregation(context, body, children);
            case "date_histogram" -> new DateHistogram(context, body, children);
            case "stats", "avg", "sum", "min", "max" -> new StatsAggregation(context, body);
            case "value_count", "cardinality" -> new CountAggregation(context, body);
            default ->
                throw Element.malformed(
                        "Unknown aggregation type " + Element.quote(body.name()) + ". The supported types"
                                + " are: avg, cardinality, date_histogram, max, min, range, stats, sum, terms, value_count.");
        };
        if (aggregation instanceof Metric && !children.isEmpty()) throw body.invalid("cannot have nested aggregations");
        return aggregation;
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /// Call it once.
    public Map<String, @Nullable Object> run(FixedBitSet matches) throws IOException {
        Map<String, @Nullable Object> results = new LinkedHashMap<>();
        DocSet docs = DocSet.of(matches);
        context.start(docs);
        addResults(docs, results);
        return results;
    }

    void addResults(DocSet docs, Map<String, @Nullable Object> bucket) throws IOException {
        for (var named : byName.entrySet()) {
            Map<String, @Nullable Object> result = named.getValue().run(docs);
            String meta = metas.get(named.getKey());
            if (meta != null) result.put("meta", new Json.Raw(meta));
            context.countText(named.getKey() + Objects.toString(meta, ""));
            bucket.put(named.getKey(), result);
        }
    }

    Optional<Metric> metric(String name) {
        return byName.get(name) instanceof Metric metric ? Optional.of(metric) : Optional.empty();
    }
}
