package io.chronik.schemas.avro;

import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// The notation that people use for the values of a logical type.
sealed interface LogicalForm permits DecimalForm, TimeForm, UuidForm {
    /// Null if values are written as those of the underlying type. The specification asks for this when a logical type
    /// is unknown or invalid.
    static @Nullable LogicalForm of(Schema schema) {
        LogicalType logicalType = schema.getLogicalType();
        if (logicalType == null) {
            return null;
        }
        if (logicalType instanceof LogicalTypes.Decimal decimal) {
            return decimal.getScale() > DecimalForm.MAX_DIGITS
                    ? null
                    : new DecimalForm(decimal.getPrecision(), decimal.getScale());
        }
        if (logicalType.getName().equals("uuid")) {
            return schema.getType() == Schema.Type.FIXED ? new UuidForm() : null;
        }
        return TimeForm.named(logicalType.getName());
    }
}
