package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.ScalarConverter;
import io.chronik.sql.table.json.JsonNumbers;
import io.chronik.sql.table.json.JsonScanner;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Widens a type for a value of the same kind. One text among numbers must not change what a column means to the jobs
/// that read it. Not thread-safe.
final class Widening {
    private static final int MAX_DIGITS = 38;

    /// One long fraction must leave a column room for large numbers.
    private static final int MAX_INFERRED_SCALE = 20;

    private static final int MAX_STRUCT_FIELDS = 200;

    private final ScalarConverter scalars = new ScalarConverter();

    /// The names that objects have had, by path.
    private final Map<String, Set<String>> members = new HashMap<>();

    /// @param isInferred false if the value has a schema
    Field widen(Field field, String path, boolean isInferred, byte[] in, int start, int end) {
        if (in[start] == 'n') return field;
        if (!field.isNested()) {
            DataType type = field.dataType();
            if (scalars.convert(type, in, start, end)) return field;
            return candidates(type, isInferred, in, start, end)
                    .filter(wider -> scalars.convert(wider, in, start, end))
                    .findFirst()
                    .map(field::as)
                    .orElse(field);
        }
        if (in[start] != (field.type().equals(Field.LIST) ? '[' : '{')) return field;
        List<Field> children = new ArrayList<>(field.children());
        if (field.type().equals(Field.LIST)) {
            JsonScanner.forEachElement(
                    in,
                    start,
                    end,
                    (from, to) -> children.set(0, widen(children.getFirst(), path, isInferred, in, from, to)));
            return field.with(children);
        }
        List<String> known = children.stream().map(Field::name).toList();
        Set<String> added = new HashSet<>();
        JsonScanner.forEachMember(in, start, end, (name, from, to) -> {
            int index = field.type().equals(Field.MAP) ? 0 : known.indexOf(name);
            if (index < 0) added.add(name);
            else children.set(index, widen(children.get(index), path + "." + index, isInferred, in, from, to));
        });
        Set<String> all = members.computeIfAbsent(path, _ -> new HashSet<>(known));
        boolean isJson = all.addAll(added) && ((isInferred && all.size() > MAX_STRUCT_FIELDS) || !Field.areUsable(all));
        return isJson ? field.as(DataType.Scalar.ANY) : field.with(children);
    }

    private static Stream<DataType> candidates(DataType type, boolean isInferred, byte[] in, int start, int end) {
        int maxScale = isInferred ? MAX_INFERRED_SCALE : MAX_DIGITS;
        return switch (type) {
            case DataType.Decimal decimal
            when decimal.scale() > MAX_INFERRED_SCALE && JsonNumbers.isNumber(in, start, end) ->
                Stream.concat(decimal(decimal.scale(), MAX_DIGITS, in, start, end), Stream.of(DataType.Scalar.MIXED));
            case DataType.Decimal decimal -> decimal(decimal.scale(), maxScale, in, start, end);
            case DataType.Scalar.LONG ->
                Stream.concat(Stream.of(DataType.Scalar.DOUBLE), decimal(0, maxScale, in, start, end));
            // The rewrite finds the scale that the older values need.
            case DataType.Scalar.DOUBLE -> decimal(0, maxScale, in, start, end);
            case DataType.Scalar.DATE, DataType.Scalar.LOCAL_TIMESTAMP, DataType.Scalar.TIMESTAMP ->
                Stream.of(
                        DataType.Scalar.LOCAL_TIMESTAMP,
                        DataType.Scalar.TIMESTAMP,
                        isInferred ? DataType.Scalar.STRING : DataType.Scalar.NANO_TIMESTAMP);
            case DataType.Scalar.STRING -> Stream.of(DataType.Scalar.MIXED);
            default -> Stream.of();
        };
    }

    private static Stream<DataType> decimal(int minScale, int maxScale, byte[] in, int start, int end) {
        int quote = in[start] == '"' ? 1 : 0;
        BigDecimal number =
                JsonNumbers.isNumber(in, start, end) ? JsonNumbers.toDecimal(in, start + quote, end - quote) : null;
        return number == null || number.scale() > maxScale
                ? Stream.of()
                : Stream.of(new DataType.Decimal(MAX_DIGITS, Math.max(minScale, number.scale())));
    }
}
