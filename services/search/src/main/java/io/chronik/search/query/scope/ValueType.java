package io.chronik.search.query.scope;

import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.util.NumericUtils;

/// How the values of a field are compared in a sort or an aggregation. Each value is represented by a `long` of the
/// same order.
public enum ValueType {
    /// Includes numbers such as `1.0`.
    LONG,
    /// Includes the field's integers.
    DOUBLE,
    /// A time in milliseconds.
    DATE,
    BOOLEAN,
    /// Represented by its position among the strings of a segment.
    KEYWORD;

    /// The types that the field has, the one with the most documents first.
    public static List<ValueType> of(FieldRef field, IndexReader reader) throws IOException {
        field.requireWholeStrings();
        if (field.has(FieldKind.VECTOR))
            throw SearchRefused.invalid("The field [" + field.name() + "] holds vectors. Search it with [knn].");
        Map<ValueType, Long> documents = new EnumMap<>(ValueType.class);
        boolean needsDoubles = field.isFractional() || (field.has(FieldKind.DOUBLE) && !field.hasLargeIntegers(reader));
        for (ValueType type : values()) {
            boolean isPresent = switch (type) {
                case LONG -> field.hasNumbers() && !needsDoubles;
                case DOUBLE -> field.hasNumbers() && needsDoubles;
                case DATE, BOOLEAN, KEYWORD -> field.has(type.kinds().getFirst());
            };
            if (!isPresent) continue;
            long count = 0;
            for (FieldKind kind : type.kinds()) count += field.documents(kind, reader);
            documents.put(type, count);
        }
        return documents.keySet().stream()
                .sorted(Comparator.comparing(documents::get).reversed())
                .toList();
    }

    public List<FieldKind> kinds() {
        return switch (this) {
            case LONG -> List.of(FieldKind.LONG, FieldKind.DOUBLE);
            case DOUBLE -> List.of(FieldKind.DOUBLE, FieldKind.LONG, FieldKind.ROUNDED);
            case DATE -> List.of(FieldKind.DATE, FieldKind.NANOS);
            case BOOLEAN -> List.of(FieldKind.BOOLEAN);
            case KEYWORD -> List.of(FieldKind.KEYWORD);
        };
    }

    String noun() {
        return switch (this) {
            case LONG, DOUBLE -> "a number";
            case DATE -> "a date";
            case BOOLEAN -> "a boolean";
            case KEYWORD -> "a string";
        };
    }

    /// Converts a doc value of one of the [#kinds].
    public long fromDocValue(FieldKind kind, long value) {
        if (kind == FieldKind.NANOS) return Math.floorDiv(value, 1_000_000);
        if (this == LONG && kind == FieldKind.DOUBLE) return (long) NumericUtils.sortableLongToDouble(value);
        return this == DOUBLE && kind == FieldKind.LONG ? NumericUtils.doubleToSortableLong((double) value) : value;
    }

    public double toDouble(long value) {
        return this == DOUBLE ? NumericUtils.sortableLongToDouble(value) : (double) value;
    }

    /// Converts a value from a request. Not for `KEYWORD`.
    public long parse(Element value, Dates dates) {
        if (this == DATE) return dates.require(value, false);
        if (this == BOOLEAN) return List.of("true", "1").contains(value.oneOf("true", "false", "1", "0")) ? 1 : 0;
        if (this == DOUBLE)
            return NumericUtils.doubleToSortableLong(ExactNumbers.nonFinite(value.text())
                    .orElseGet(() -> value.number().doubleValue() + 0.0));
        return Numbers.saturated(value.number());
    }
}
