package io.chronik.search.query.aggregation;

import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// A bucket for each interval of time. A field of integers is read as milliseconds since the epoch.
final class DateHistogram implements Aggregation {
    private final AggregationContext context;
    private final Column column;
    private final Dates dates;
    private final TimeBuckets intervals;
    private final int minDocCount;
    private final boolean isKeyed;
    /// Starts of buckets that are returned even if they are empty.
    private final List<Long> bounds = new ArrayList<>();
    private final BucketOrder order;
    private final Aggregations children;

    DateHistogram(AggregationContext context, Element body, Aggregations children) throws IOException {
        body.allow(
                "field",
                "calendar_interval",
                "fixed_interval",
                "interval",
                "time_zone",
                "offset",
                "format",
                "min_doc_count",
                "extended_bounds",
                "order",
                "keyed",
                "missing");
        this.context = context;
        this.children = children;
        column = context.numericColumn(body, ValueType.DATE);
        dates = context.dates(body);
        intervals = new TimeBuckets(body, dates.zone());
        minDocCount = body.integer("min_doc_count", 0, 0, Integer.MAX_VALUE);
        isKeyed = body.flag("keyed", false);
        order = BucketOrder.of(body, children, Bucket.BY_KEY);
        for (Element end : body.find("extended_bounds")
                .map(ends -> ends.allow("min", "max").members())
                .orElse(List.of())) {
            // A number is milliseconds, whatever the format of the keys.
            bounds.add(intervals.start(end.isNumber() ? Numbers.saturated(end.number()) : dates.require(end, false)));
        }
    }

    @Override
    public Map<String, @Nullable Object> run(DocSet docs) throws IOException {
        ValueType type = column.type();
        LongUnaryOperator startOf = value -> intervals.start((long) type.toDouble(value));
        LongCounts counts = new LongCounts();
        Buckets.count(column, docs, startOf, counts, AggregationContext::tooManyBuckets);
        List<Bucket> buckets =
                new ArrayList<>(Buckets.withResults(buckets(counts), List.of(column), docs, startOf, children));
        buckets.sort(order.comparator());
        List<Object> list = new ArrayList<>();
        Map<String, Object> byKey = new LinkedHashMap<>();
        for (Bucket bucket : buckets) {
            String text = dates.print(bucket.value());
            list.add(bucket.json(bucket.value(), Optional.of(text)));
            if (isKeyed) byKey.put(text, list.getLast());
        }
        Map<String, @Nullable Object> result = context.newResult();
        result.put("buckets", isKeyed ? byKey : list);
        return result;
    }

    private List<Bucket> buckets(LongCounts counts) {
        List<Bucket> buckets = new ArrayList<>();
        LongConsumer add = start -> {
            context.countBuckets(1);
            buckets.add(new Bucket(0, start, counts.get(start)));
        };
        var starts = new LongSummaryStatistics();
        bounds.forEach(starts::accept);
        counts.forEach((start, count) -> {
            starts.accept(start);
            if (minDocCount > 0 && count >= minDocCount) add.accept(start);
        });
        if (minDocCount == 0) {
            for (long start = starts.getMin(); start <= starts.getMax(); start = intervals.next(start))
                add.accept(start);
        }
        return buckets;
    }
}
