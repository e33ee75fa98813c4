package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Describes what [JsonPrinter] writes.
public final class ProtobufDataTypes {
    private static final DataType UNSIGNED_LONG = new DataType.Decimal(20, 0);

    private final Set<Descriptor> enclosing = new HashSet<>();
    private int fieldsLeft = DataType.MAX_FIELDS;

    private ProtobufDataTypes() {}

    public static DataType of(Descriptor message) {
        return new ProtobufDataTypes().message(message, 0);
    }

    private DataType message(Descriptor message, int depth) {
        return switch (WellKnownType.of(message)) {
            case NONE -> struct(message, depth);
            case SINGLE_FIELD -> field(message.findFieldByNumber(1), depth);
            case VALUE, ANY -> Scalar.ANY;
            case TIMESTAMP -> Scalar.TIMESTAMP;
            case DURATION, FIELD_MASK -> Scalar.STRING;
        };
    }

    private DataType struct(Descriptor message, int depth) {
        if (depth > DataType.MAX_DEPTH || fieldsLeft <= 0 || !enclosing.add(message)) return Scalar.ANY;
        fieldsLeft -= 1 + message.getFields().size();
        List<Member> members = new ArrayList<>();
        for (FieldDescriptor field : message.getFields())
            members.add(new Member(field.getName(), field(field, depth + 1), defaultOf(field)));
        enclosing.remove(message);
        return new DataType.Struct(members);
    }

    private DataType field(FieldDescriptor field, int depth) {
        if (field.isMapField())
            return new DataType.MapOf(field(field.getMessageType().findFieldByNumber(2), depth + 1));
        DataType type = switch (field.getType()) {
            case BOOL -> Scalar.BOOLEAN;
            case INT32, SINT32, UINT32, FIXED32, SFIXED32, INT64, SINT64, SFIXED64 -> Scalar.LONG;
            case UINT64, FIXED64 -> UNSIGNED_LONG;
            case FLOAT, DOUBLE -> Scalar.DOUBLE;
            case STRING, ENUM -> Scalar.STRING;
            case BYTES -> Scalar.BASE64_BYTES;
            case MESSAGE, GROUP -> message(field.getMessageType(), depth);
        };
        return field.isRepeated() ? new DataType.ListOf(type) : type;
    }

    /// A field without presence is left out of the payload when it has its default value.
    private static String defaultOf(FieldDescriptor field) {
        if (field.isRepeated()) return field.isMapField() ? "{}" : "[]";
        if (field.hasPresence()) return "null";
        return switch (field.getJavaType()) {
            case BOOLEAN -> "false";
            case INT, LONG, FLOAT, DOUBLE -> "0";
            case STRING, BYTE_STRING -> "\"\"";
            case ENUM -> '"' + ((EnumValueDescriptor) field.getDefaultValue()).getName() + '"';
            case MESSAGE -> "null";
        };
    }
}
