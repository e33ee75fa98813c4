package io.chronik.schemas.avro;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/// Builds the [AvroType]s of a schema. It visits them in the order in which Avro prints them, so its limit on nesting
/// also covers chains of types that refer to each other by name.
final class TypeGraph {
    private final IdentityHashMap<Schema, AvroType> types = new IdentityHashMap<>();
    private final IdentityHashMap<Schema, String> fieldNames = new IdentityHashMap<>();
    private final List<AvroType> records = new ArrayList<>();
    private final AvroType root;

    private TypeGraph(Schema schema) throws InvalidSchemaException {
        root = visit(schema, FieldPath.root(null), 0);
    }

    static TypeGraph of(Schema schema) throws InvalidSchemaException {
        return new TypeGraph(schema);
    }

    static InvalidSchemaException tooDeep(FieldPath path) {
        return new InvalidSchemaException(
                path + ": types are nested more than " + SchemaLimits.MAX_DEPTH + " levels deep");
    }

    AvroType root() {
        return root;
    }

    List<AvroType> records() {
        return records;
    }

    private AvroType visit(Schema schema, FieldPath path, int depth) throws InvalidSchemaException {
        if (depth > SchemaLimits.MAX_DEPTH) {
            throw tooDeep(path);
        }
        AvroType known = types.get(schema);
        if (known != null) {
            return known;
        }
        AvroType type = new AvroType(schema);
        types.put(schema, type);
        switch (schema.getType()) {
            case RECORD -> visitFields(type, path.named(schema.getName()), depth);
            case ARRAY -> type.completeWithElement(visit(schema.getElementType(), path.items(), depth + 1));
            case MAP -> type.completeWithElement(visit(schema.getValueType(), path.values(), depth + 1));
            case UNION -> visitBranches(type, path, depth);
            default -> {}
        }
        return type;
    }

    private void visitFields(AvroType record, FieldPath path, int depth) throws InvalidSchemaException {
        records.add(record);
        List<AvroType.Field> fields = new ArrayList<>();
        for (Schema.Field field : record.schema().getFields()) {
            AvroType type = visit(field.schema(), path.field(field.name()), depth + 1);
            fields.add(new AvroType.Field(field.name(), type, Accessor.defaultValue(field)));
        }
        record.completeWithFields(fields);
    }

    private void visitBranches(AvroType union, FieldPath path, int depth) throws InvalidSchemaException {
        List<AvroType> branches = new ArrayList<>();
        Map<String, Integer> firstWithFields = new HashMap<>();
        Set<Integer> lookalikes = new HashSet<>();
        for (Schema branch : union.schema().getTypes()) {
            int index = branches.size();
            branches.add(visit(branch, path, depth));
            if (branch.getType() == Schema.Type.RECORD) {
                Integer first = firstWithFields.putIfAbsent(
                        fieldNames.computeIfAbsent(branch, TypeGraph::sortedFieldNames), index);
                if (first != null) {
                    lookalikes.add(first);
                    lookalikes.add(index);
                }
            }
        }
        union.completeWithBranches(branches, lookalikes);
    }

    private static String sortedFieldNames(Schema record) {
        return record.getFields().stream().map(Schema.Field::name).sorted().collect(Collectors.joining(","));
    }
}
