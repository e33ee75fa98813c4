package io.chronik.search.query.aggregation;

import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `stats`, and its parts `avg`, `sum`, `min` and `max`.
final class StatsAggregation implements Metric {
    private static final List<String> STATS = List.of("count", "min", "max", "avg", "sum");

    private final AggregationContext context;
    private final String name;
    private final Column column;
    private final Dates dates;

    StatsAggregation(AggregationContext context, Element body) throws IOException {
        this.context = context;
        name = body.allow("field", "missing", "format").name();
        column = context.numericColumn(body, ValueType.DOUBLE);
        if (body.has("format") && column.type() != ValueType.DATE)
            throw body.get("format").invalid("applies to dates only");
        dates = context.dates(body);
    }

    @Override
    public List<String> valueNames() {
        return name.equals("stats") ? STATS : List.of("value");
    }

    @Override
    public Map<String, @Nullable Object> run(DocSet docs) throws IOException {
        // Its sum is compensated, so it does not drift over millions of values.
        var stats = new DoubleSummaryStatistics();
        ValueType type = column.type();
        column.forEach(docs, (_, value) -> stats.accept(type.toDouble(value)));
        Map<String, @Nullable Object> result = context.newResult();
        if (name.equals("stats")) STATS.forEach(stat -> put(stats, stat, stat, result));
        else put(stats, name, "value", result);
        return result;
    }

    private void put(DoubleSummaryStatistics stats, String stat, String key, Map<String, @Nullable Object> result) {
        if (stat.equals("count")) {
            result.put(key, stats.getCount());
        } else if (stat.equals("sum")) {
            result.put(key, stats.getSum());
        } else if (stats.getCount() == 0) {
            result.put(key, null);
        } else {
            double value = switch (stat) {
                case "min" -> stats.getMin();
                case "max" -> stats.getMax();
                default -> stats.getAverage();
            };
            result.put(key, value);
            if (column.type() == ValueType.DATE) result.put(key + "_as_string", dates.print((long) value));
        }
    }
}
