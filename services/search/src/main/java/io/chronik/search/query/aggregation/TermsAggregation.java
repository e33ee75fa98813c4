package io.chronik.search.query.aggregation;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// A bucket for each of the most frequent values. The counts are exact.
final class TermsAggregation implements Aggregation {
    private final AggregationContext context;
    private final String field;
    private final List<Column> columns;
    private final int size;
    private final int minDocCount;
    private final BucketOrder order;
    private final Dates dates;
    private final Aggregations children;

    TermsAggregation(AggregationContext context, Element body, Aggregations children) throws IOException {
        body.allow("field", "size", "shard_size", "order", "min_doc_count", "missing");
        this.context = context;
        this.children = children;
        field = body.get("field").text();
        columns = context.allColumns(body);
        size = body.integer("size", 10, 1, Integer.MAX_VALUE);
        // All values are counted, which satisfies any shard size.
        var _ = body.integer("shard_size", 1, 1, Integer.MAX_VALUE);
        minDocCount = body.integer("min_doc_count", 1, 1, Integer.MAX_VALUE);
        order = BucketOrder.of(
                body, children, Comparator.comparingInt(Bucket::docCount).reversed());
        dates = context.dates(body);
    }

    @Override
    public Map<String, @Nullable Object> run(DocSet docs) throws IOException {
        int kept = order.needsResults() ? Integer.MAX_VALUE : size;
        var candidates = new PriorityQueue<>(
                order.needsResults() ? Bucket.BY_KEY : order.comparator().reversed());
        long[] otherDocs = {0};
        for (int i = 0; i < columns.size(); i++) {
            int column = i;
            LongCounts counts = LongCounts.of(columns.get(i), docs);
            Buckets.count(columns.get(i), docs, LongUnaryOperator.identity(), counts, this::tooManyValues);
            counts.forEach((value, count) -> {
                otherDocs[0] += count;
                if (count < minDocCount) return;
                Bucket bucket = new Bucket(column, value, count);
                if (candidates.size() == kept) {
                    if (order.comparator().compare(bucket, candidates.element()) > 0) return;
                    candidates.remove();
                }
                candidates.add(bucket);
                if (candidates.size() > AggregationContext.MAX_BUCKETS) throw AggregationContext.tooManyBuckets();
            });
        }
        context.countBuckets(candidates.size());
        List<Bucket> buckets = new ArrayList<>(
                Buckets.withResults(List.copyOf(candidates), columns, docs, LongUnaryOperator.identity(), children));
        buckets.sort(order.comparator());
        List<Object> json = new ArrayList<>();
        for (Bucket bucket : buckets.subList(0, Math.min(size, buckets.size()))) {
            otherDocs[0] -= bucket.docCount();
            json.add(json(bucket));
        }
        Map<String, @Nullable Object> result = context.newResult();
        result.put("doc_count_error_upper_bound", 0);
        result.put("sum_other_doc_count", otherDocs[0]);
        result.put("buckets", json);
        return result;
    }

    private Object json(Bucket bucket) throws IOException {
        Column column = columns.get(bucket.column());
        Object key = column.key(bucket.value());
        context.countText(key.toString());
        return bucket.json(
                key,
                switch (column.type()) {
                    case DATE -> Optional.of(dates.print(bucket.value()));
                    case BOOLEAN -> Optional.of(String.valueOf(bucket.value() == 1));
                    case LONG, DOUBLE, KEYWORD -> Optional.empty();
                });
    }

    private SearchRefused tooManyValues() {
        return new SearchRefused(
                400,
                "too_many_buckets_exception",
                "The matching records have more than " + LongCounts.MAX_KEYS + " different values in [" + field
                        + "]. Narrow the query, or use SQL.");
    }
}
