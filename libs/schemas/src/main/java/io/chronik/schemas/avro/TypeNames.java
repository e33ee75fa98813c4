package io.chronik.schemas.avro;

import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/// Short descriptions of types, for messages.
final class TypeNames {
    private static final int MAX_LISTED_BRANCHES = 10;

    private TypeNames() {}

    static boolean isNamed(Schema schema) {
        return schema.getType() == Schema.Type.RECORD
                || schema.getType() == Schema.Type.ENUM
                || schema.getType() == Schema.Type.FIXED;
    }

    static String of(Schema schema) {
        String name = switch (schema.getType()) {
            case RECORD, ENUM, FIXED -> schema.getType().getName() + " " + schema.getFullName();
            case UNION -> "[" + list(schema.getTypes().stream().map(Schema::getFullName), MAX_LISTED_BRANCHES) + "]";
            default -> schema.getType().getName();
        };
        return schema.getLogicalType() == null
                ? name
                : name + " (" + schema.getLogicalType().getName() + ")";
    }

    /// The first `max` names, separated by commas.
    static String list(Stream<String> names, int max) {
        List<String> first = names.limit(max + 1L).toList();
        return first.size() <= max ? String.join(", ", first) : String.join(", ", first.subList(0, max)) + ", ...";
    }
}
