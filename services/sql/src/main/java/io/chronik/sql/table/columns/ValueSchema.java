package io.chronik.sql.table.columns;

import io.chronik.schemas.DataType;
import io.chronik.schemas.wire.SchemaId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What the schema of a record says about its typed form.
///
/// @param id empty for plain JSON, and for an envelope that holds its schema
public record ValueSchema(Optional<SchemaId> id, List<Integer> messagePath, DataType type) {
    public static final ValueSchema NONE = of(DataType.Scalar.UNKNOWN);

    /// Older schemas come first, and so do their columns.
    static final Comparator<ValueSchema> ORDER = Comparator.comparingInt(
                    (ValueSchema schema) -> schema.id.orElse(null) instanceof SchemaId.Id(int number) ? number : 0)
            .thenComparing(ValueSchema::toString);

    public static ValueSchema of(DataType type) {
        return new ValueSchema(Optional.empty(), List.of(), type);
    }
}
