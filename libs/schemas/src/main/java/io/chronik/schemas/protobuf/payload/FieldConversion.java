package io.chronik.schemas.protobuf.payload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.chronik.schemas.change.Conversion;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/// Converts a value other than a message, by finding the bits or bytes that its writer encoded.
record FieldConversion(FieldLayout former, FieldLayout current) implements Conversion.Leaf {
    @Override
    public boolean changesValues() {
        return former.shownAs.getType() != current.shownAs.getType()
                || changedConstants().anyMatch(number -> former.constantName(number) != null);
    }

    /// A payload can have a number that its own schema does not declare.
    @Override
    public boolean namesUnknownValues() {
        return changedConstants().findAny().isPresent();
    }

    private Stream<Integer> changedConstants() {
        if (former.shownAs.getType() != FieldDescriptor.Type.ENUM
                || current.shownAs.getType() != FieldDescriptor.Type.ENUM) return Stream.of();
        return Stream.of(former, current)
                .flatMap(field -> field.shownAs.getEnumType().getValues().stream())
                .map(EnumValueDescriptor::getNumber)
                .filter(number -> !Objects.equals(former.constantName(number), current.constantName(number)));
    }

    @Override
    public boolean fits(JsonNode value, boolean exactly) {
        return value.isValueNode();
    }

    @Override
    public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
        try {
            switch (current.shownAs.getType()) {
                case STRING -> out.writeString(new String(bytes(value), UTF_8));
                case BYTES -> out.writeBinary(bytes(value));
                default -> JsonPrinter.printNumber(current, bits(value), true, out);
            }
            return true;
        } catch (Mismatch | IllegalArgumentException otherValue) {
            return false;
        }
    }

    boolean isZero(JsonNode value) {
        try {
            return (former.type == FieldDescriptor.Type.STRING || former.type == FieldDescriptor.Type.BYTES)
                    ? bytes(value).length == 0
                    : bits(value) == 0;
        } catch (Mismatch | IllegalArgumentException otherValue) {
            return false;
        }
    }

    private byte[] bytes(JsonNode value) throws Mismatch {
        return former.shownAs.getType() == FieldDescriptor.Type.STRING
                ? JsonScalars.utf8(value)
                : JsonScalars.base64(value);
    }

    private long bits(JsonNode value) throws Mismatch {
        FieldDescriptor.Type shown = former.shownAs.getType();
        if (shown != FieldDescriptor.Type.ENUM) return narrow(former.type, JsonScalars.bits(former, shown, value));
        EnumValueDescriptor constant = former.constant(value.asText());
        return narrow(
                former.type,
                constant != null ? constant.getNumber() : JsonScalars.bits(former, FieldDescriptor.Type.INT32, value));
    }

    /// What a field of this type keeps of a number's bits.
    static long narrow(FieldDescriptor.Type type, long bits) {
        return switch (type) {
            case BOOL -> bits == 0 ? 0 : 1;
            case INT32, ENUM -> (int) bits;
            case UINT32, SINT32 -> Integer.toUnsignedLong((int) bits);
            default -> bits;
        };
    }
}
