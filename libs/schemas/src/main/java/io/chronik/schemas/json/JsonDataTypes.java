package io.chronik.schemas.json;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.ValueKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Describes the values of a JSON Schema. The result is a union of what its combined subschemas say, so it can allow
/// more than the schema does.
final class JsonDataTypes {
    private final Set<Subschema> enclosing = new HashSet<>();
    private int subschemasLeft = DataType.MAX_FIELDS;

    private JsonDataTypes() {}

    static DataType of(Subschema root) {
        return new JsonDataTypes().describe(root, 0);
    }

    private DataType describe(Subschema schema, int depth) {
        if (depth > DataType.MAX_DEPTH || subschemasLeft-- <= 0 || !enclosing.add(schema)) return Scalar.ANY;
        List<DataType> branches = new ArrayList<>();
        boolean hasType = schema.kinds().size() < ValueKind.values().length;
        if (hasType) schema.kinds().forEach(kind -> branches.add(ofKind(kind, schema, depth)));
        else if (!schema.map("properties").isEmpty()) branches.add(object(schema, depth));
        for (List<Subschema> combined : List.of(schema.conjuncts(), schema.list("anyOf"), schema.list("oneOf")))
            combined.forEach(part -> branches.add(describe(part, depth)));
        enclosing.remove(schema);
        return new DataType.Union(branches);
    }

    private DataType ofKind(ValueKind kind, Subschema schema, int depth) {
        return switch (kind) {
            case NULL -> Scalar.UNKNOWN;
            case BOOLEAN -> Scalar.BOOLEAN;
            case INTEGER -> Scalar.LONG;
            case FRACTION -> Scalar.DOUBLE;
            case STRING ->
                switch (schema.format()) {
                    case "date" -> Scalar.DATE;
                    case "date-time" -> Scalar.TIMESTAMP;
                    default -> Scalar.STRING;
                };
            case ARRAY -> {
                if (!schema.list("prefixItems").isEmpty()) yield new DataType.ListOf(Scalar.ANY);
                yield new DataType.ListOf(describe(schema.childOrAnything("items"), depth + 1));
            }
            case OBJECT -> object(schema, depth);
        };
    }

    private DataType object(Subschema schema, int depth) {
        Subschema values = schema.childOrAnything("additionalProperties");
        if (schema.map("properties").isEmpty()
                && !values.acceptsAnything()
                && !values.kinds().isEmpty()) return new DataType.MapOf(describe(values, depth + 1));
        List<Member> members = new ArrayList<>();
        schema.map("properties").forEach((name, value) -> members.add(new Member(name, describe(value, depth + 1))));
        return new DataType.Struct(members);
    }
}
