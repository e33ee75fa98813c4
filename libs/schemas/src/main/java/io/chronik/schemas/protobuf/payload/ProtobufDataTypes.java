package io.chronik.schemas.protobuf.payload;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Member;
import io.chronik.schemas.DataType.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Describes the typed form that [JsonPrinter] writes.
final class ProtobufDataTypes {
    private static final DataType UNSIGNED_LONG = new DataType.Decimal(20, 0);

    /// The enclosing messages by name, because each version of a recursive message has its own descriptor.
    private final Set<String> enclosing = new HashSet<>();

    private int fieldsLeft = DataType.MAX_FIELDS;

    private ProtobufDataTypes() {}

    static DataType of(MessageLayout message) {
        return new ProtobufDataTypes().message(message, 0);
    }

    private DataType message(MessageLayout message, int depth) {
        return switch (WellKnownType.of(message)) {
            case NONE -> WellKnownType.isDecimal(message) ? Scalar.NUMBER : struct(message, depth);
            case SINGLE_FIELD -> field(message.field(1), depth);
            case VALUE, ANY -> Scalar.ANY;
            case TIMESTAMP -> Scalar.TIMESTAMP;
            case DURATION, FIELD_MASK -> Scalar.STRING;
        };
    }

    private DataType struct(MessageLayout message, int depth) {
        String name = message.descriptor().getFullName();
        if (depth > DataType.MAX_DEPTH || fieldsLeft <= 0 || !enclosing.add(name)) return Scalar.ANY;
        fieldsLeft -= 1 + message.members().size();
        List<Member> members = new ArrayList<>();
        for (MessageLayout.Member member : message.members())
            members.add(new Member(member.name(), field(member.field(), depth + 1)));
        enclosing.remove(name);
        return new DataType.Struct(members);
    }

    private DataType field(FieldLayout field, int depth) {
        if (field.descriptor.isMapField())
            return new DataType.MapOf(field(field.message().field(2), depth + 1));
        DataType type = switch (field.shownAs.getType()) {
            case BOOL -> Scalar.BOOLEAN;
            case INT32, SINT32, UINT32, FIXED32, SFIXED32, INT64, SINT64, SFIXED64 -> Scalar.LONG;
            case UINT64, FIXED64 -> UNSIGNED_LONG;
            case FLOAT, DOUBLE -> Scalar.DOUBLE;
            case STRING, ENUM -> Scalar.STRING;
            case BYTES -> Scalar.BASE64_BYTES;
            case MESSAGE, GROUP -> message(field.message(), depth);
        };
        return field.descriptor.isRepeated() || field.becameList() ? new DataType.ListOf(type) : type;
    }
}
