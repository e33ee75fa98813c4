package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.BoolValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DoubleValue;
import com.google.protobuf.FloatValue;
import com.google.protobuf.Int32Value;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UInt32Value;
import com.google.protobuf.UInt64Value;
import io.chronik.schemas.InvalidSchemaException;
import java.util.Locale;

/// Reads and writes the scalar constants of `.proto` text.
final class Literals {
    private Literals() {}

    static String keyword(FieldDescriptorProto.Type type) {
        return type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    }

    /// The option's value as a descriptor's `default_value` holds it: decimal, unquoted, and escaped only for bytes.
    static String parse(RawOption option, FieldDescriptorProto.Type type) throws InvalidSchemaException {
        Message.Builder holder = switch (type) {
            case TYPE_INT32, TYPE_SINT32, TYPE_SFIXED32 -> Int32Value.newBuilder();
            case TYPE_INT64, TYPE_SINT64, TYPE_SFIXED64 -> Int64Value.newBuilder();
            case TYPE_UINT32, TYPE_FIXED32 -> UInt32Value.newBuilder();
            case TYPE_UINT64, TYPE_FIXED64 -> UInt64Value.newBuilder();
            case TYPE_FLOAT -> FloatValue.newBuilder();
            case TYPE_DOUBLE -> DoubleValue.newBuilder();
            case TYPE_BOOL -> BoolValue.newBuilder();
            case TYPE_STRING -> StringValue.newBuilder();
            case TYPE_BYTES -> BytesValue.newBuilder();
            case TYPE_ENUM, TYPE_MESSAGE, TYPE_GROUP -> throw new IllegalArgumentException("not a scalar");
        };
        try {
            TextFormat.merge("value: " + option.value(), holder);
        } catch (TextFormat.ParseException e) {
            throw option.start().error("the value of '" + option.name() + "' is not a valid " + keyword(type));
        }
        return unquoted(type, holder.getField(holder.getDescriptorForType().findFieldByNumber(1)));
    }

    static String print(FieldDescriptorProto.Type type, Object value) {
        return quotedIfText(type, unquoted(type, value));
    }

    static String printDefault(FieldDescriptorProto field) {
        return quotedIfText(field.getType(), field.getDefaultValue());
    }

    static String quote(String text) {
        var result = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 128 && c != '\'') result.append(TextFormat.escapeBytes(new byte[] {(byte) c}));
            else result.append(c);
        }
        return result.append('"').toString();
    }

    private static String quotedIfText(FieldDescriptorProto.Type type, String value) {
        if (type == FieldDescriptorProto.Type.TYPE_STRING) return quote(value);
        return type == FieldDescriptorProto.Type.TYPE_BYTES ? '"' + value + '"' : value;
    }

    private static String unquoted(FieldDescriptorProto.Type type, Object value) {
        return switch (type) {
            case TYPE_UINT32, TYPE_FIXED32 -> Integer.toUnsignedString((Integer) value);
            case TYPE_UINT64, TYPE_FIXED64 -> Long.toUnsignedString((Long) value);
            case TYPE_BYTES -> TextFormat.escapeBytes((ByteString) value);
            case TYPE_FLOAT, TYPE_DOUBLE -> floatingPoint(value.toString());
            default -> value.toString();
        };
    }

    private static String floatingPoint(String java) {
        String text = java.replace("Infinity", "inf").toLowerCase(Locale.ROOT);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
}
