package io.chronik.search.query.clause;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.HitIds;
import io.chronik.search.query.scope.TopicIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.index.DocValuesSkipper;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/// Queries for whole values: numbers, dates, booleans and keywords. All have constant scores. A field whose records
/// disagree about its type is searched in every type that the value can have.
record ValueQueries(TopicIndex topic, ClauseBudget budget, Dates defaultDates) {
    /// Matches the value as a number, a date or a boolean.
    ///
    /// @param isLenient whether a value that does not fit the field matches nothing, rather than being an error
    Query equalTo(FieldRef field, Element value, boolean isLenient) {
        if (field.name().equals(FieldRef.ID)) return ids(List.of(value));
        if (field.name().equals(FieldRef.INDEX) && field.kinds().isEmpty())
            return new Glob(value.text()).matches(topic.view().topic()) ? MatchAllDocsQuery.INSTANCE : Queries.NONE;
        List<Query> typed = typed(field, Bounds.exactly(value), defaultDates);
        return typed.isEmpty() ? mismatch(field, value, isLenient || field.hasStrings()) : Queries.constant(typed);
    }

    /// Like [#equalTo] for each value, with one clause for all numbers.
    Query anyOf(FieldRef field, List<Element> values) {
        if (field.name().equals(FieldRef.ID)) return ids(values);
        List<Query> queries = new ArrayList<>();
        List<BigDecimal> numbers = new ArrayList<>();
        for (Element value : values) {
            Optional<BigDecimal> number = field.hasNumbers() ? Numbers.parse(value.text()) : Optional.empty();
            if (number.isPresent()) numbers.add(number.get());
            else queries.add(equalTo(field, value, false));
        }
        if (field.has(FieldKind.LONG))
            queries.add(set(field, FieldKind.LONG, numbers.stream().flatMapToLong(n -> Numbers.exactLong(n).stream())));
        if (field.has(FieldKind.DOUBLE)) {
            queries.add(set(
                    field,
                    FieldKind.DOUBLE,
                    numbers.stream().mapToLong(n -> NumericUtils.doubleToSortableLong(n.doubleValue() + 0.0))));
        }
        return Queries.constant(queries);
    }

    Query range(FieldRef field, Bounds bounds, Dates dates, boolean isLenient) {
        if (bounds.ends().isEmpty()) return exists(field.name());
        Optional<BytesRef> lower = bounds.lower().map(end -> new BytesRef(end.text()));
        Optional<BytesRef> upper = bounds.upper().map(end -> new BytesRef(end.text()));
        List<Query> typed = typed(field, bounds, dates);
        if (!typed.isEmpty()) return Queries.constant(typed);
        if (!field.hasStrings()) {
            Element unfit = bounds.ends().stream()
                    .filter(end -> typed(field, Bounds.exactly(end), dates).isEmpty())
                    .findFirst()
                    .orElse(bounds.ends().getFirst());
            return mismatch(field, unfit, isLenient);
        }
        if (field.isProse() && isLenient) return Queries.NONE;
        field.requireWholeStrings();
        budget.spend();
        return SortedSetDocValuesField.newSlowRangeQuery(
                field.lucene(FieldKind.KEYWORD),
                lower.orElse(null),
                upper.orElse(null),
                bounds.includesLower(),
                bounds.includesUpper());
    }

    /// An object exists if one of its fields does.
    Query exists(String name) {
        if (name.equals(FieldRef.ID) || name.equals(FieldRef.INDEX)) return MatchAllDocsQuery.INSTANCE;
        Glob self = new Glob(name);
        Glob children = new Glob(name + ".*");
        Set<FieldRef> fields = new LinkedHashSet<>(List.of(topic.field(name)));
        for (String path : topic.view().mapping().fields().keySet()) {
            if (self.matches(path) || children.matches(path)) fields.add(topic.field(path));
        }
        List<Query> queries = new ArrayList<>();
        for (FieldRef field : fields) {
            for (FieldKind kind : field.kinds()) {
                if (kind == FieldKind.KEYWORD && field.has(FieldKind.TEXT)) continue;
                budget.spend();
                queries.add(new FieldExistsQuery(field.lucene(kind)));
            }
        }
        return Queries.constant(queries);
    }

    Query ids(List<Element> ids) {
        Map<Integer, LongStream.Builder> offsets = new TreeMap<>();
        for (Element id : ids) {
            HitIds.parse(id.text())
                    .ifPresent(address -> offsets.computeIfAbsent(address.partition(), _ -> LongStream.builder())
                            .add(address.offset()));
        }
        List<Query> queries = new ArrayList<>();
        offsets.forEach((partition, inPartition) -> queries.add(Queries.allOf(
                FieldQueries.range(FieldKind.LONG, Mapping.PARTITION, partition, partition),
                set(topic.field(Mapping.OFFSET), FieldKind.LONG, inPartition.build()))));
        return Queries.constant(queries);
    }

    /// The result for a value that has none of the field's types. As in Elasticsearch, an unknown field matches
    /// nothing.
    Query mismatch(FieldRef field, Element value, boolean isLenient) {
        String text = value.text();
        if (isLenient || field.kinds().isEmpty()) return Queries.NONE;
        throw new SearchRefused(
                400,
                "query_shard_exception",
                "The field [" + field.name() + "] of the topic [" + topic.view().topic() + "] holds " + field.typeName()
                        + ", so this query cannot search it for " + Element.quote(text) + ".");
    }

    private Query set(FieldRef field, FieldKind kind, LongStream values) {
        long[] sorted = values.sorted().toArray();
        if (sorted.length == 0) return Queries.NONE;
        budget.spend();
        // The range uses the skip index.
        return Queries.allOf(
                FieldQueries.range(kind, field.path(), sorted[0], sorted[sorted.length - 1]),
                SortedNumericDocValuesField.newSlowSetQuery(field.lucene(kind), sorted));
    }

    /// A query for each kind of the field, other than strings, that both bounds fit.
    private List<Query> typed(FieldRef field, Bounds bounds, Dates dates) {
        List<Query> queries = new ArrayList<>();
        List<Element> ends = bounds.ends();
        if (field.hasNumbers()
                && ends.stream().allMatch(end -> Numbers.parse(end.text()).isPresent())) {
            if (field.has(FieldKind.LONG))
                queries.add(integers(field, FieldKind.LONG, bounds, (end, _) -> end.number()));
            if (field.has(FieldKind.DOUBLE)) queries.add(doubles(field, bounds));
        } else if (field.has(FieldKind.DATE)
                && ends.stream().allMatch(end -> dates.parse(end, true).isPresent())) {
            queries.add(integers(
                    field, FieldKind.DATE, bounds, (end, roundUp) -> BigDecimal.valueOf(dates.require(end, roundUp))));
        } else if (field.has(FieldKind.BOOLEAN)
                && ends.stream().allMatch(end -> end.text().matches("true|false"))) {
            queries.add(integers(
                    field,
                    FieldKind.BOOLEAN,
                    bounds,
                    (end, _) -> BigDecimal.valueOf(end.text().equals("true") ? 1 : 0)));
        }
        return queries;
    }

    /// @param parser takes an end, and whether to round it up
    private Query integers(
            FieldRef field, FieldKind kind, Bounds bounds, BiFunction<Element, Boolean, BigDecimal> parser) {
        BigDecimal min = BigDecimal.valueOf(Long.MIN_VALUE);
        BigDecimal max = BigDecimal.valueOf(Long.MAX_VALUE);
        if (bounds.lower().isPresent()) {
            BigDecimal end = parser.apply(bounds.lower().get(), !bounds.includesLower());
            min = min.max(
                    bounds.includesLower()
                            ? end.setScale(0, RoundingMode.CEILING)
                            : end.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE));
        }
        if (bounds.upper().isPresent()) {
            BigDecimal end = parser.apply(bounds.upper().get(), bounds.includesUpper());
            max = max.min(
                    bounds.includesUpper()
                            ? end.setScale(0, RoundingMode.FLOOR)
                            : end.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE));
        }
        return min.compareTo(max) > 0 ? Queries.NONE : between(field, kind, min.longValue(), max.longValue());
    }

    private Query doubles(FieldRef field, Bounds bounds) {
        double min = bounds.lower().map(end -> end.number().doubleValue()).orElse(Double.NEGATIVE_INFINITY);
        double max = bounds.upper().map(end -> end.number().doubleValue()).orElse(Double.POSITIVE_INFINITY);
        return between(
                field,
                FieldKind.DOUBLE,
                NumericUtils.doubleToSortableLong((bounds.includesLower() ? min : Math.nextUp(min)) + 0.0),
                NumericUtils.doubleToSortableLong((bounds.includesUpper() ? max : Math.nextDown(max)) + 0.0));
    }

    private Query between(FieldRef field, FieldKind kind, long min, long max) {
        try {
            IndexReader reader = topic.view().reader();
            String name = field.lucene(kind);
            // A number in the search box is compared with every numeric field, and most are far from it.
            if (min > max
                    || min > DocValuesSkipper.globalMaxValue(reader, name)
                    || max < DocValuesSkipper.globalMinValue(reader, name)) return Queries.NONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        budget.spend();
        return FieldQueries.range(kind, field.path(), min, max);
    }
}
