package io.chronik.search.query.aggregation;

import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A bucket for each given range, which includes `from` and excludes `to`. Ranges may overlap.
final class RangeAggregation implements Aggregation {
    private static final int MAX_RANGES = 256;

    private final AggregationContext context;
    private final Column column;
    private final Dates dates;
    private final boolean isKeyed;
    private final List<Interval> ranges = new ArrayList<>();
    private final Aggregations children;

    /// An open end is infinite.
    private record Interval(String key, double from, double to) {}

    RangeAggregation(AggregationContext context, Element body, Aggregations children) throws IOException {
        body.allow("field", "ranges", "keyed", "missing", "format", "time_zone");
        this.context = context;
        this.children = children;
        column = context.numericColumn(body, ValueType.DOUBLE);
        if (column.type() != ValueType.DATE) body.allow("field", "ranges", "keyed", "missing");
        dates = context.dates(body);
        isKeyed = body.flag("keyed", false);
        List<Element> items = body.get("ranges").items();
        if (items.isEmpty() || items.size() > MAX_RANGES)
            throw body.get("ranges").invalid("must have from 1 to " + MAX_RANGES + " ranges");
        for (Element item : items) {
            double from = item.allow("key", "from", "to")
                    .find("from")
                    .map(this::parse)
                    .orElse(Double.NEGATIVE_INFINITY);
            double to = item.find("to").map(this::parse).orElse(Double.POSITIVE_INFINITY);
            ranges.add(
                    new Interval(item.find("key").map(Element::text).orElse(print(from) + "-" + print(to)), from, to));
        }
        ranges.sort(Comparator.comparingDouble(Interval::from).thenComparingDouble(Interval::to));
    }

    @Override
    public Map<String, @Nullable Object> run(DocSet docs) throws IOException {
        context.countBuckets(ranges.size());
        int[] counts = new int[ranges.size()];
        int[] lastDocs = new int[ranges.size()];
        Arrays.fill(lastDocs, -1);
        column.forEach(docs, (doc, value) -> {
            for (int i = 0; i < counts.length; i++) {
                if (lastDocs[i] == doc || !contains(ranges.get(i), value)) continue;
                lastDocs[i] = doc;
                counts[i]++;
            }
        });
        List<Object> list = new ArrayList<>();
        Map<String, Object> byKey = new LinkedHashMap<>();
        for (int i = 0; i < counts.length; i++) {
            Map<String, @Nullable Object> bucket = bucket(ranges.get(i), counts[i], docs);
            list.add(bucket);
            byKey.put(ranges.get(i).key(), bucket);
        }
        Map<String, @Nullable Object> result = context.newResult();
        result.put("buckets", isKeyed ? byKey : list);
        return result;
    }

    private Map<String, @Nullable Object> bucket(Interval range, int docCount, DocSet docs) throws IOException {
        Map<String, @Nullable Object> bucket = new LinkedHashMap<>();
        context.countText(range.key());
        if (!isKeyed) bucket.put("key", range.key());
        putEnd(bucket, "from", range.from());
        putEnd(bucket, "to", range.to());
        bucket.put("doc_count", docCount);
        if (children.isEmpty()) return bucket;
        // One range at a time, because overlapping ranges could each hold all documents.
        DocList inRange = new DocList();
        column.forEach(docs, (doc, value) -> {
            if (contains(range, value)) inRange.add(doc);
        });
        children.addResults(inRange, bucket);
        return bucket;
    }

    private boolean contains(Interval range, long value) {
        double number = column.type().toDouble(value);
        return number >= range.from() && number < range.to();
    }

    private void putEnd(Map<String, @Nullable Object> bucket, String name, double end) {
        if (Double.isInfinite(end)) return;
        bucket.put(name, end);
        if (column.type() == ValueType.DATE) bucket.put(name + "_as_string", print(end));
    }

    private double parse(Element end) {
        return column.type() == ValueType.DATE
                ? (double) dates.require(end, false)
                : end.number().doubleValue();
    }

    private String print(double end) {
        if (Double.isInfinite(end)) return "*";
        return column.type() == ValueType.DATE ? dates.print((long) end) : Double.toString(end);
    }
}
