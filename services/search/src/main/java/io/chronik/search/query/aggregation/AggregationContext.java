package io.chronik.search.query.aggregation;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.request.ResponseBudget;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the aggregations of one request share: columns and limits.
final class AggregationContext {
    static final int MAX_BUCKETS = 65_536;

    private static final int MAX_AGGREGATIONS = 100;
    private static final int MAX_RESULTS = 250_000;

    private final SearchScope scope;
    private final Map<List<?>, Column> columns = new HashMap<>();
    private final ResponseBudget budget = new ResponseBudget();
    private DocSet matches = new DocList();
    private int aggregations;
    private long buckets;
    private int results;

    AggregationContext(SearchScope scope) {
        this.scope = scope;
    }

    /// All documents that the search matches. Set it before an aggregation runs.
    void start(DocSet matches) {
        this.matches = matches;
    }

    Dates dates(Element options) {
        return new Dates(options, scope.deadline().nowMs());
    }

    /// A column for each type that the `field` has, the most common first. With `missing`, only the first.
    List<Column> allColumns(Element options) throws IOException {
        FieldRef field = field(options);
        List<ValueType> types = ValueType.of(field, scope.reader());
        if (options.has("missing")) {
            ValueType fallback = options.get("missing").isNumber() ? ValueType.LONG : ValueType.KEYWORD;
            ValueType type = types.isEmpty() ? fallback : types.getFirst();
            scope.onType(field, type);
            return new ArrayList<>(List.of(column(field, type, options)));
        }
        // Once a field has other strings, those that look like dates are keywords too.
        boolean datesAreKeywords = types.contains(ValueType.KEYWORD)
                && types.indexOf(ValueType.KEYWORD) < types.indexOf(ValueType.DATE)
                && scope.topics().stream().allMatch(topic -> topic.coverage().otherThan(field, ValueType.KEYWORD) == 0);
        var skipped =
                new KeywordColumn.Skipped(field.hasNumbers(), types.contains(ValueType.DATE) && !datesAreKeywords);
        List<Column> all = new ArrayList<>();
        for (ValueType type : types) {
            if (type == ValueType.DATE && datesAreKeywords) continue;
            scope.onValues(field, type);
            if (type == ValueType.DATE
                    && field.documents(FieldKind.NANOS, scope.reader()) > 0
                    && !options.name().equals("value_count"))
                scope.warnIncomplete("The times in " + Element.quote(field.path())
                        + " that are within one millisecond were counted as one value.");
            all.add(
                    type == ValueType.KEYWORD
                            ? keywords(field, Optional.empty(), skipped)
                            : column(field, type, options));
        }
        if (types.isEmpty()) scope.onValues(field, ValueType.KEYWORD);
        return all;
    }

    /// The numbers, dates or booleans of the `field`. Its other values count as missing.
    ///
    /// @param preferred the type to take if the field has it, or has no type
    Column numericColumn(Element options, ValueType preferred) throws IOException {
        FieldRef field = field(options);
        List<ValueType> types = new ArrayList<>(ValueType.of(field, scope.reader()));
        types.remove(ValueType.KEYWORD);
        if (types.isEmpty() && field.hasStrings()) {
            throw SearchRefused.invalid("The field [" + field.name() + "] holds strings, and the aggregation ["
                    + options.name() + "] needs numbers or dates.");
        }
        ValueType type = types.isEmpty() || types.contains(preferred) ? preferred : types.getFirst();
        scope.onType(field, type);
        if (type == ValueType.LONG) scope.onDoubles(field);
        return column(field, type, options);
    }

    void warnOfEstimate() {
        scope.warnIncomplete("A [cardinality] is an estimate with a standard error of 0.4 %, because there are over "
                + LongCounts.MAX_KEYS + " different values. SQL counts them exactly.");
    }

    void countAggregation() {
        if (++aggregations > MAX_AGGREGATIONS)
            throw SearchRefused.invalid("A request may have at most " + MAX_AGGREGATIONS + " aggregations.");
    }

    void countBuckets(long count) {
        buckets += count;
        if (buckets > MAX_BUCKETS) throw tooManyBuckets();
    }

    /// Counts text that may be repeated in many buckets.
    void countText(String text) {
        budget.spend(text);
    }

    /// Starts the object of an aggregation in the response.
    Map<String, @Nullable Object> newResult() {
        scope.deadline().check();
        if (++results > MAX_RESULTS) {
            throw new SearchRefused(
                    400,
                    "too_many_buckets_exception",
                    "The buckets have more than " + MAX_RESULTS + " nested results. Ask for fewer buckets or metrics.");
        }
        return new LinkedHashMap<>();
    }

    static SearchRefused tooManyBuckets() {
        return new SearchRefused(
                400,
                "too_many_buckets_exception",
                "The aggregations need more than " + MAX_BUCKETS + " buckets. Use a longer interval, a smaller [size]"
                        + " or a narrower query.");
    }

    private FieldRef field(Element options) {
        String name = options.get("field").text();
        if (name.equals(FieldRef.ID) || name.equals(FieldRef.INDEX))
            throw options.invalid("does not support the field [" + name + "]");
        return scope.field(name);
    }

    private Column keywords(FieldRef field, Optional<String> missing, KeywordColumn.Skipped skipped) {
        return columns.computeIfAbsent(
                List.of(field.path(), missing, skipped),
                _ -> new KeywordColumn(scope, field.path(), missing, skipped, () -> matches));
    }

    private Column column(FieldRef field, ValueType type, Element options) {
        Optional<Element> missing = options.find("missing");
        if (type == ValueType.KEYWORD)
            return keywords(field, missing.map(Element::text), new KeywordColumn.Skipped(false, false));
        boolean needsFraction = type == ValueType.LONG
                && missing.isPresent()
                && Numbers.exactLong(missing.get().number()).isEmpty();
        ValueType wide = needsFraction ? ValueType.DOUBLE : type;
        return new Column(scope, field.path(), wide, missing.map(value -> wide.parse(value, dates(options))));
    }
}
