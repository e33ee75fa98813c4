package io.chronik.search.query.clause;

import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.IsoDates;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.HitIds;
import io.chronik.search.query.scope.SearchedTopic;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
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
record ValueQueries(SearchedTopic topic, ClauseBudget budget, Dates defaultDates) {
    /// Stands for infinity among finite numbers.
    private static final BigDecimal HUGE = BigDecimal.TEN.pow(1_200);

    /// Matches the value as a number, a date or a boolean.
    ///
    /// @param isLenient whether a value that does not fit the field matches nothing, rather than being an error
    Query equalTo(FieldRef field, Element value, boolean isLenient) {
        Query own = ownValue(field, value, isLenient || field.name().equals(FieldRef.ID));
        // A record can have a field of this name too.
        return field.name().equals(FieldRef.ID) ? Queries.constant(List.of(ids(List.of(value)), own)) : own;
    }

    private Query ownValue(FieldRef field, Element value, boolean isLenient) {
        if (field.name().equals(FieldRef.INDEX) && field.kinds().isEmpty())
            return new Glob(value.text()).matches(topic.view().topic()) ? MatchAllDocsQuery.INSTANCE : Queries.NONE;
        RangeEnds bounds = RangeEnds.exactly(value);
        return typeOf(field, bounds, defaultDates)
                .map(type -> typed(field, type, bounds, defaultDates))
                .orElseGet(() -> mismatch(field, value, isLenient || field.hasStrings()));
    }

    /// Like [#equalTo] for each value, with one clause for all numbers.
    Query anyOf(FieldRef field, List<Element> values) {
        boolean isId = field.name().equals(FieldRef.ID);
        if (isId && field.kinds().isEmpty()) return ids(values);
        List<Query> queries = new ArrayList<>(isId ? List.of(ids(values)) : List.of());
        List<BigDecimal> numbers = new ArrayList<>();
        for (Element value : values) {
            Optional<BigDecimal> number = field.hasNumbers() ? Numbers.parse(value.text()) : Optional.empty();
            if (number.isPresent()) numbers.add(number.get());
            else queries.add(ownValue(field, value, isId));
        }
        queries.add(set(field, FieldKind.LONG, numbers.stream().flatMapToLong(n -> Numbers.exactLong(n).stream())));
        queries.add(set(
                field,
                FieldKind.DOUBLE,
                numbers.stream()
                        .filter(n -> ExactNumbers.compare(n.doubleValue(), n) == 0)
                        .mapToLong(n -> sortable(n.doubleValue()))));
        if (!numbers.isEmpty() && has(field, FieldKind.DECIMAL)) {
            budget.spend();
            queries.add(SortedSetDocValuesField.newSlowSetQuery(
                    field.lucene(FieldKind.DECIMAL),
                    numbers.stream().map(ExactNumbers::sortable).toList()));
        }
        return Queries.constant(queries);
    }

    Query range(FieldRef field, RangeEnds bounds, Dates dates, boolean isLenient) {
        if (bounds.ends().isEmpty()) return exists(field.name());
        Optional<BytesRef> lower = bounds.lower().map(end -> new BytesRef(end.text()));
        Optional<BytesRef> upper = bounds.upper().map(end -> new BytesRef(end.text()));
        if (field.path().equals(Mapping.OVERFLOW)) topic.coverage().onPattern("*");
        Optional<ValueType> type = typeOf(field, bounds, dates);
        if (type.isPresent() || field.hasStrings())
            topic.comparisons()
                    .put(
                            new SearchedTopic.Comparison(
                                    field.name(),
                                    bounds.ends().stream().map(Element::text).toList()),
                            type.map(ValueType::name).orElse(field.isProse() ? "prose" : "strings"));
        if (type.isPresent()) {
            if (!isLenient) topic.coverage().onType(field, type.get());
            return typed(field, type.get(), bounds, dates);
        }
        if (!field.hasStrings()) {
            Element unfit = bounds.ends().stream()
                    .filter(end -> typeOf(field, RangeEnds.exactly(end), dates).isEmpty())
                    .findFirst()
                    .orElse(bounds.ends().getFirst());
            return mismatch(field, unfit, isLenient);
        }
        if (field.isProse() && isLenient) return Queries.NONE;
        field.requireWholeStrings();
        if (!isLenient) warnOfStrings(field, bounds, dates);
        budget.spend();
        return SortedSetDocValuesField.newSlowRangeQuery(
                field.lucene(FieldKind.KEYWORD),
                lower.orElse(null),
                upper.orElse(null),
                bounds.includesLower(),
                bounds.includesUpper());
    }

    private void warnOfStrings(FieldRef field, RangeEnds bounds, Dates dates) {
        topic.coverage().onType(field, ValueType.KEYWORD);
        topic.coverage().onWholeStrings(field);
        boolean hasQuotedNumbers = has(field, FieldKind.LONG) || has(field, FieldKind.DOUBLE);
        for (Element end : bounds.ends()) {
            boolean isDateMath = (end.text().startsWith("now") || end.text().contains("||"))
                    && dates.parse(end, false).isPresent();
            if (isDateMath || (hasQuotedNumbers && ExactNumbers.isQuotedNumber(end.text())))
                topic.coverage()
                        .warn("The field " + Element.quote(field.name()) + " holds strings, so they were compared with "
                                + Element.quote(end.text()) + " in alphabetical order.");
        }
    }

    /// An object exists if one of its fields does.
    Query exists(String name) {
        if (name.equals(FieldRef.ID) || name.equals(FieldRef.INDEX)) {
            topic.coverage().onBuiltIn(name);
            return MatchAllDocsQuery.INSTANCE;
        }
        topic.coverage().onPattern(name);
        topic.coverage().onPattern(name + ".*");
        Glob self = new Glob(name);
        Glob children = new Glob(name + ".*");
        Set<FieldRef> fields = new LinkedHashSet<>(List.of(topic.field(name)));
        List<String> matches = topic.view().mapping().fields().keySet().stream()
                .filter(path -> self.matches(path) || children.matches(path))
                .toList();
        for (String path : topic.searchable(name, matches)) fields.add(topic.knownField(path));
        List<Query> queries = new ArrayList<>();
        for (FieldRef field : fields) {
            for (FieldKind kind : FieldRef.stored(field.kinds())) {
                if (kind == FieldKind.KEYWORD && field.has(FieldKind.TEXT)) continue;
                if (!field.has(kind) && !has(field, kind)) continue;
                if (kind == FieldKind.KEYWORD) topic.coverage().onWholeStrings(field);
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
        if (sorted.length == 0 || !has(field, kind)) return Queries.NONE;
        budget.spend();
        // The range uses the skip index.
        return Queries.allOf(
                FieldQueries.range(kind, field.path(), sorted[0], sorted[sorted.length - 1]),
                SortedNumericDocValuesField.newSlowSetQuery(field.lucene(kind), sorted));
    }

    /// The type of the field, other than strings, that both bounds fit. `DOUBLE` stands for all numbers.
    private static Optional<ValueType> typeOf(FieldRef field, RangeEnds bounds, Dates dates) {
        List<Element> ends = bounds.ends();
        if (field.hasNumbers()
                && ends.stream()
                        .allMatch(end -> Numbers.parse(end.text()).isPresent()
                                || ExactNumbers.nonFinite(end.text()).isPresent()))
            return Optional.of(ValueType.DOUBLE);
        if (field.has(FieldKind.DATE)
                && ends.stream().allMatch(end -> dates.parse(end, true).isPresent()))
            return Optional.of(ValueType.DATE);
        if (field.has(FieldKind.BOOLEAN)
                && ends.stream().allMatch(end -> end.text().matches("true|false")))
            return Optional.of(ValueType.BOOLEAN);
        return Optional.empty();
    }

    private Query typed(FieldRef field, ValueType type, RangeEnds bounds, Dates dates) {
        if (type == ValueType.BOOLEAN)
            return Queries.constant(List.of(integers(
                    field,
                    FieldKind.BOOLEAN,
                    bounds,
                    (end, _) -> BigDecimal.valueOf(end.text().equals("true") ? 1 : 0))));
        if (type == ValueType.DATE) {
            BiFunction<Element, Boolean, BigDecimal> ms = (end, roundUp) -> epochMs(dates.requireInstant(end, roundUp));
            return Queries.constant(List.of(
                    integers(field, FieldKind.DATE, bounds, ms),
                    integers(field, FieldKind.NANOS, bounds, ms.andThen(time -> time.movePointRight(6)))));
        }
        return Queries.constant(List.of(
                integers(field, FieldKind.LONG, bounds, (end, _) -> finite(end)),
                doubles(field, bounds),
                decimals(field, bounds)));
    }

    /// The time with the precision that the index has for such a time.
    private static BigDecimal epochMs(Instant time) {
        BigDecimal whole = BigDecimal.valueOf(time.toEpochMilli());
        return IsoDates.fitsNanos(time)
                ? whole.add(BigDecimal.valueOf(time.get(ChronoField.NANO_OF_SECOND) % 1_000_000, 6))
                : whole;
    }

    private static BigDecimal finite(Element end) {
        if (ExactNumbers.nonFinite(end.text()).isEmpty()) return end.number();
        return end.text().startsWith("-") ? HUGE.negate() : HUGE;
    }

    /// @param parser takes an end, and whether to round it up
    private Query integers(
            FieldRef field, FieldKind kind, RangeEnds bounds, BiFunction<Element, Boolean, BigDecimal> parser) {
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

    /// As in SQL, NaN is greater than all other numbers.
    private Query doubles(FieldRef field, RangeEnds bounds) {
        return between(
                field,
                FieldKind.DOUBLE,
                bounds.lower()
                        .map(end -> firstDouble(end, bounds.includesLower(), 1))
                        .orElse(Long.MIN_VALUE),
                bounds.upper()
                        .map(end -> firstDouble(end, bounds.includesUpper(), -1))
                        .orElse(Long.MAX_VALUE));
    }

    /// The doc value that is nearest to the end within the range.
    ///
    /// @param inwards 1 for the lower end, and -1 for the upper one
    private static long firstDouble(Element end, boolean isIncluded, int inwards) {
        OptionalDouble special = ExactNumbers.nonFinite(end.text());
        double nearest = special.orElseGet(() -> end.number().doubleValue());
        int side = special.isPresent() ? 0 : ExactNumbers.compare(nearest, end.number());
        return sortable(nearest) + (side == inwards || (side == 0 && isIncluded) ? 0 : inwards);
    }

    private static long sortable(double number) {
        return NumericUtils.doubleToSortableLong(number + 0.0);
    }

    private Query decimals(FieldRef field, RangeEnds bounds) {
        if (!has(field, FieldKind.DECIMAL)) return Queries.NONE;
        budget.spend();
        return SortedSetDocValuesField.newSlowRangeQuery(
                field.lucene(FieldKind.DECIMAL),
                bounds.lower().map(end -> ExactNumbers.sortable(finite(end))).orElse(null),
                bounds.upper().map(end -> ExactNumbers.sortable(finite(end))).orElse(null),
                bounds.includesLower(),
                bounds.includesUpper());
    }

    /// Whether the index has such doc values. The mapping does not list all of them.
    private boolean has(FieldRef field, FieldKind kind) {
        try {
            return field.documents(kind, topic.view().reader()) > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Query between(FieldRef field, FieldKind kind, long min, long max) {
        try {
            IndexReader reader = topic.view().reader();
            String name = field.lucene(kind);
            // A number in the search box is compared with every numeric field, and most are far from it.
            if (min > max
                    || !has(field, kind)
                    || min > DocValuesSkipper.globalMaxValue(reader, name)
                    || max < DocValuesSkipper.globalMinValue(reader, name)) return Queries.NONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        budget.spend();
        return FieldQueries.range(kind, field.path(), min, max);
    }
}
