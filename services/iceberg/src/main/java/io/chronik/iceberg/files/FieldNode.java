package io.chronik.iceberg.files;

import static java.util.Objects.requireNonNull;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.MemberPositions;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A field, prepared for walking through many values. Not thread-safe.
///
/// @param step its part of a JSON Pointer
/// @param notation of its times, if the table has one
/// @param members where its children are in the object that was scanned last; null unless it is a struct
record FieldNode(
        Field field,
        DataType type,
        String step,
        @Nullable String notation,
        List<FieldNode> children,
        @Nullable MemberPositions members) {
    static FieldNode of(Field field, Columns table, Function<Field, String> naming) {
        return new FieldNode(
                field,
                field.dataType(),
                field.member().map(FieldNode::step).orElse(""),
                table.origins().flatMap(origins -> origins.notationOf(field)).orElse(null),
                field.children().stream().map(child -> of(child, table, naming)).toList(),
                field.type().equals(Field.STRUCT)
                        ? new MemberPositions(
                                field.children().stream().map(naming).toList())
                        : null);
    }

    static String step(String name) {
        return "/" + name.replace("~", "~0").replace("/", "~1");
    }

    MemberPositions scan(byte[] in, int start, int end) {
        MemberPositions found = requireNonNull(members);
        JsonScanner.object(in, start, end, found);
        return found;
    }
}
