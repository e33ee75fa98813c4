package io.chronik.search.query.aggregation;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// The option `order`: by `_count`, by `_key` or by nested metrics. Ties are ordered by key.
///
/// @param needsResults whether the nested aggregations of all buckets must run before the buckets can be ordered
record BucketOrder(Comparator<Bucket> comparator, boolean needsResults) {
    private static final int MAX_CRITERIA = 16;

    static BucketOrder of(Element body, Aggregations children, Comparator<Bucket> fallback) {
        List<Element> criteria = body.items("order").stream()
                .flatMap(item -> item.members().stream())
                .toList();
        if (criteria.size() > MAX_CRITERIA)
            throw body.get("order").invalid("may have at most " + MAX_CRITERIA + " keys");
        Comparator<Bucket> all = criteria.isEmpty() ? fallback : (_, _) -> 0;
        boolean needsResults = false;
        for (Element criterion : criteria) {
            boolean isDescending = criterion.oneOf("asc", "desc").equals("desc");
            if (criterion.name().equals("_key") || criterion.name().equals("_count")) {
                Comparator<Bucket> ascending =
                        criterion.name().equals("_key") ? Bucket.BY_KEY : Comparator.comparingInt(Bucket::docCount);
                all = all.thenComparing(isDescending ? ascending.reversed() : ascending);
            } else {
                all = all.thenComparing(byMetric(criterion.name(), children, isDescending));
                needsResults = true;
            }
        }
        return new BucketOrder(all.thenComparing(Bucket.BY_KEY), needsResults);
    }

    /// A bucket whose metric has no value comes last.
    private static Comparator<Bucket> byMetric(String path, Aggregations children, boolean isDescending) {
        int dot = children.metric(path).isPresent() ? -1 : path.lastIndexOf('.');
        String name = dot < 0 ? path : path.substring(0, dot);
        String key = dot < 0 ? "value" : path.substring(dot + 1);
        if (children.metric(name)
                .filter(metric -> metric.valueNames().contains(key))
                .isEmpty()) {
            throw SearchRefused.invalid("Cannot order buckets by " + Element.quote(path)
                    + ". Use _count, _key, the name of a nested metric, or a part of nested stats such as NAME.avg.");
        }
        return Comparator.comparingDouble(bucket ->
                bucket.results().get(name) instanceof Map<?, ?> result && result.get(key) instanceof Number number
                        ? (isDescending ? -1 : 1) * number.doubleValue()
                        : Double.NaN);
    }
}
