package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// A type of a schema, with what the codec needs to know about it worked out once. Recursive types form cycles, so
/// [TypeGraph] creates a type first and completes it later. It does not change after that.
final class AvroType {
    record Field(String name, AvroType type, @Nullable JsonNode defaultValue) {}

    private final Schema schema;
    private final Schema.Type kind;
    private final @Nullable LogicalForm logicalForm;
    private List<AvroType> children = List.of();
    private List<Field> fields = List.of();
    private List<Field> storedFields = List.of();
    private Set<Integer> lookalikeBranches = Set.of();
    private boolean empty;

    AvroType(Schema schema) {
        this.schema = schema;
        this.kind = schema.getType();
        this.logicalForm = LogicalForm.of(schema);
        this.empty = kind == Schema.Type.NULL || (kind == Schema.Type.FIXED && schema.getFixedSize() == 0);
    }

    void completeWithElement(AvroType element) {
        this.children = List.of(element);
    }

    void completeWithBranches(List<AvroType> branches, Set<Integer> lookalikeBranches) {
        this.children = List.copyOf(branches);
        this.lookalikeBranches = Set.copyOf(lookalikeBranches);
    }

    void completeWithFields(List<Field> fields) {
        this.fields = List.copyOf(fields);
        this.storedFields =
                fields.stream().filter(field -> !field.type().isEmpty()).toList();
        this.empty = storedFields.isEmpty();
    }

    Schema schema() {
        return schema;
    }

    Schema.Type kind() {
        return kind;
    }

    @Nullable
    LogicalForm logicalForm() {
        return logicalForm;
    }

    /// The type of an array's items or of a map's values.
    AvroType element() {
        return children.getFirst();
    }

    List<AvroType> branches() {
        return children;
    }

    /// Whether a branch of this union is a record with the same field names as another, so that its plain value would
    /// not say which of them it is.
    boolean needsBranchName(int index) {
        return lookalikeBranches.contains(index);
    }

    List<Field> fields() {
        return fields;
    }

    /// The fields that take at least one byte.
    List<Field> storedFields() {
        return storedFields;
    }

    /// Whether a value takes no bytes, so that a payload's size does not limit how many it holds.
    boolean isEmpty() {
        return empty;
    }
}
