package io.chronik.iceberg.columns;

import io.chronik.schemas.DataType;
import java.util.List;

/// Follows schemas that have changed the kind of a field, such as from a number to a time. Pure.
final class Redeclaration {
    private Redeclaration() {}

    /// @param declared the fields that hold the types of some schemas
    /// @param isComplete whether those are the schemas of all rows. Otherwise a text may be what the others need.
    static Field apply(Field known, List<Field> declared, boolean isComplete) {
        Field other = declared.stream()
                .filter(field -> field.member().equals(known.member()))
                .findFirst()
                .orElse(null);
        if (other == null || other.isBlank()) return known;
        if (kind(known).equals(kind(other)))
            return known.with(known.children().stream()
                    .map(child -> apply(child, other.children(), isComplete))
                    .toList());
        // Formats write bytes differently, so they have only their text in common.
        if (known.sqlType().equals("BLOB") && other.sqlType().equals("BLOB")) return known.as(DataType.Scalar.STRING);
        boolean holdsOther = switch (known.dataType()) {
            case DataType.Scalar.ANY -> true;
            case DataType.Scalar.MIXED -> !other.isNested() && other.dataType() != DataType.Scalar.ANY;
            case DataType.Scalar.STRING -> other.isTime() || (!isComplete && !other.isNested());
            case DataType.MapOf _ -> other.type().equals(Field.STRUCT);
            default -> false;
        };
        return holdsOther ? known : other.labelled(known.label());
    }

    /// Within a kind, the values decide.
    private static String kind(Field field) {
        return switch (field.dataType()) {
            case DataType.Decimal _ -> "number";
            case DataType.Scalar.LONG, DataType.Scalar.DOUBLE -> "number";
            case DataType.Scalar.DATE, DataType.Scalar.LOCAL_TIMESTAMP, DataType.Scalar.TIMESTAMP -> "time";
            default -> field.type();
        };
    }
}
