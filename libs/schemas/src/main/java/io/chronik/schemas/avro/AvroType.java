package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.connect.ConnectType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// A type of a schema, with what the codec needs to know about it worked out once. Recursive types form cycles, so
/// [TypeGraph] creates a type first and completes it later. It does not change after that.
final class AvroType {
    record Field(String name, AvroType type, @Nullable JsonNode defaultValue) {}

    /// A field that only a later version has, with its encoded default.
    ///
    /// @param allNames its names and aliases in all later versions
    record Default(String name, Set<String> allNames, AvroType type, ByteBuffer value) {}

    private final Schema schema;
    private final Schema shownAs;
    private final @Nullable ConnectType connectType;
    private final Schema.Type kind;
    private final @Nullable LogicalForm logicalForm;
    private List<AvroType> children = List.of();
    private List<Field> fields = List.of();
    private List<Field> storedFields = List.of();
    private Set<Integer> lookalikeBranches = Set.of();
    private List<Default> defaults = List.of();
    private boolean empty;

    AvroType(Schema schema) {
        this(schema, schema, LogicalForm.of(schema), null);
    }

    /// A constructor for [TypedAvro].
    AvroType(Schema schema, Schema shownAs, @Nullable LogicalForm logicalForm, @Nullable ConnectType connectType) {
        this.schema = schema;
        this.shownAs = shownAs;
        this.connectType = connectType;
        this.kind = schema.getType();
        this.logicalForm = logicalForm;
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

    void completeWithDefaults(List<Default> defaults) {
        this.defaults = defaults;
    }

    Schema schema() {
        return schema;
    }

    /// The schema whose name, symbols and kind of value the JSON has.
    Schema shownAs() {
        return shownAs;
    }

    @Nullable
    ConnectType connectType() {
        return connectType;
    }

    List<Default> defaults() {
        return defaults;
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
