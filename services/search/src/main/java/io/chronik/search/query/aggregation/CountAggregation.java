package io.chronik.search.query.aggregation;

import io.chronik.search.query.request.Element;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `value_count` and `cardinality`.
final class CountAggregation implements Metric {
    private final AggregationContext context;
    private final boolean isDistinct;
    private final List<Column> columns;

    CountAggregation(AggregationContext context, Element body) throws IOException {
        this.context = context;
        isDistinct = body.name().equals("cardinality");
        if (isDistinct) body.allow("field", "missing", "precision_threshold");
        else body.allow("field", "missing");
        // Counts are exact up to any threshold that is allowed.
        var _ = body.integer("precision_threshold", 0, 0, LongCounts.MAX_KEYS);
        columns = context.allColumns(body);
    }

    @Override
    public List<String> valueNames() {
        return List.of("value");
    }

    @Override
    public Map<String, @Nullable Object> run(DocSet docs) throws IOException {
        long[] count = {0};
        for (Column column : columns) {
            if (isDistinct) {
                DistinctValues values = new DistinctValues(LongCounts.of(column, docs));
                column.forEach(docs, (_, value) -> values.add(value));
                count[0] += values.count();
                if (values.isEstimate()) context.warnOfEstimate();
            } else {
                column.forEach(docs, (_, _) -> count[0]++);
            }
        }
        Map<String, @Nullable Object> result = context.newResult();
        result.put("value", count[0]);
        return result;
    }
}
