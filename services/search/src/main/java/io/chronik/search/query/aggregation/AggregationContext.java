package io.chronik.search.query.aggregation;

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
        return new Dates(options, scope.deadline().startMs());
    }

    /// A column for each type that the `field` has, the most common first. With `missing`, only the first.
    List<Column> allColumns(Element options) throws IOException {
        FieldRef field = field(options);
        List<ValueType> types = ValueType.of(field, scope.reader());
        if (options.has("missing")) {
            ValueType fallback = options.get("missing").isNumber() ? ValueType.LONG : ValueType.KEYWORD;
            return List.of(column(field, types.isEmpty() ? fallback : types.getFirst(), options));
        }
        // Once a field has other strings, those that look like dates are keywords too.
        ValueType duplicate =
                types.indexOf(ValueType.DATE) < types.indexOf(ValueType.KEYWORD) && types.contains(ValueType.DATE)
                        ? ValueType.KEYWORD
                        : ValueType.DATE;
        boolean hasBoth = types.contains(ValueType.DATE) && types.contains(ValueType.KEYWORD);
        return types.stream()
                .filter(type -> !hasBoth || type != duplicate)
                .map(type -> column(field, type, options))
                .toList();
    }

    /// The numbers, dates or booleans of the `field`. Its strings count as missing.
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
        return column(field, types.isEmpty() || types.contains(preferred) ? preferred : types.getFirst(), options);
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

    private Column column(FieldRef field, ValueType type, Element options) {
        Optional<Element> missing = options.find("missing");
        if (type == ValueType.KEYWORD) {
            Optional<String> text = missing.map(Element::text);
            return columns.computeIfAbsent(
                    List.of(field.path(), text), _ -> new KeywordColumn(scope, field.path(), text, () -> matches));
        }
        boolean needsFraction = type == ValueType.LONG
                && missing.isPresent()
                && Numbers.exactLong(missing.get().number()).isEmpty();
        ValueType wide = needsFraction ? ValueType.DOUBLE : type;
        return new Column(scope, field.path(), wide, missing.map(value -> wide.parse(value, dates(options))));
    }
}
