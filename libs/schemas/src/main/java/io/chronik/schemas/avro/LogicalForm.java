package io.chronik.schemas.avro;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// The notation that people use for the values of a logical type.
sealed interface LogicalForm permits DecimalForm, TimeForm, LogicalForm.UuidForm {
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

    /// A `uuid` that is stored as 16 bytes.
    record UuidForm() implements LogicalForm {
        private static final Pattern TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

        static void require(String text) throws AvroMismatch {
            if (!TEXT.matcher(text).matches()) {
                throw new AvroMismatch("expected a UUID such as 123e4567-e89b-12d3-a456-426614174000");
            }
        }

        String decode(byte[] bytes) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new UUID(buffer.getLong(), buffer.getLong()).toString();
        }

        /// Encodes the text, and also takes the 16 bytes of Avro's own JSON encoding, unless they read as text.
        byte[] encode(String text) throws AvroMismatch {
            if (text.length() == 16
                    && text.chars().anyMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c))) {
                return AvroScalars.latin1(text);
            }
            require(text);
            return HexFormat.of().parseHex(text.replace("-", ""));
        }
    }
}
