package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.syntax.SqlNames;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Gives Avro rows the defaults of later versions in SQL, where they need no other change.
final class SimpleDefaults {
    private SimpleDefaults() {}

    /// The list of a SELECT over rows that have these columns. Empty if the rows must be decoded instead.
    static Optional<String> selectList(Columns columns, SchemaChanges changes) {
        if (columns.origins().isEmpty()) return Optional.empty();
        Map<String, String> branchesByLabel = new TreeMap<>();
        for (String name : columns.origins().get().formats()) {
            ValueFormat format = new ValueFormat(name);
            Optional<Map<String, String>> defaults = changes.of(format)
                    .map(change -> change.form().topLevelDefaults())
                    .orElse(Optional.of(Map.of()));
            if (format.isProtobuf() || defaults.isEmpty()) return Optional.empty();
            for (var each : defaults.get().entrySet()) {
                Optional<Field> column = columns.stored().stream()
                        .filter(field ->
                                field.member().equals(Optional.of(each.getKey())) && holds(field, each.getValue()))
                        .findFirst();
                if (column.isEmpty()) return Optional.empty();
                String value = SqlNames.literal(each.getValue().replace("\"", "")) + "::"
                        + column.get().sqlType();
                branchesByLabel.merge(
                        column.get().label(), " WHEN " + SqlNames.literal(name) + " THEN " + value, String::concat);
            }
        }
        StringJoiner list = new StringJoiner(", ", "* REPLACE (", ")").setEmptyValue("*");
        branchesByLabel.forEach((label, branches) -> list.add("coalesce(" + SqlNames.quoted(label) + ", CASE _format"
                + branches + " END) AS " + SqlNames.quoted(label)));
        return Optional.of(list.toString());
    }

    /// Whether a cast of the text gives exactly this value.
    private static boolean holds(Field column, String json) {
        return switch (column.dataType()) {
            case DataType.Scalar.STRING -> json.startsWith("\"") && json.indexOf('\\') < 0;
            case DataType.Scalar.BOOLEAN -> json.matches("true|false");
            case DataType.Scalar.LONG -> json.matches("-?\\d{1,18}");
            case DataType.Scalar.DOUBLE -> json.matches("-?[\\d.]{1,15}");
            default -> false;
        };
    }
}
