package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.connect.ConnectType;
import io.chronik.schemas.protobuf.payload.MessageView.Span;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Prints a valid payload by the proto3 JSON mapping, with the field names of the schema. A well-known type whose
/// value has no JSON form, such as a timestamp in the year 10000, is printed as an ordinary message.
final class JsonPrinter {
    private static final JsonFactory JSON = JsonFactories.create();

    private final StringWriter text;
    private final JsonGenerator out;
    private final MessageLayouts layouts;

    /// Whether to print the [typed form][io.chronik.schemas.TypedReader].
    private final boolean isTyped;

    private JsonPrinter(StringWriter text, JsonGenerator out, MessageLayouts layouts, boolean isTyped) {
        this.isTyped = isTyped;
        this.text = text;
        this.out = out;
        this.layouts = layouts;
    }

    static String print(MessageView message, MessageLayouts layouts, boolean isTyped) throws Mismatch {
        var text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            var printer = new JsonPrinter(text, out, layouts, isTyped);
            printer.printMessage(message);
            printer.requireRoom(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private void printMessage(MessageView message) throws IOException, Mismatch {
        MessageLayout layout = message.layout();
        if (isTyped && WellKnownType.isDecimal(layout) && printDecimal(message)) return;
        switch (WellKnownType.of(layout)) {
            case NONE -> printObject(message);
            case SINGLE_FIELD -> printField(message, layout.field(1));
            case VALUE -> {
                if (message.fields().isEmpty()) out.writeNull();
                else printField(message, message.fields().getFirst());
            }
            case ANY -> printAny(message);
            case TIMESTAMP ->
                printString(message, WellKnownStrings.printTimestamp(message.number(layout.field(1)), (int)
                        message.number(layout.field(2))));
            case DURATION ->
                printString(message, WellKnownStrings.printDuration(message.number(layout.field(1)), (int)
                        message.number(layout.field(2))));
            case FIELD_MASK ->
                printString(
                        message,
                        WellKnownStrings.printFieldMask(message.spans(layout.field(1)).stream()
                                .map(message::string)
                                .toList()));
        }
    }

    private void printString(MessageView message, Optional<String> string) throws IOException, Mismatch {
        if (string.isPresent()) out.writeString(string.get());
        else printObject(message);
    }

    private void printObject(MessageView message) throws IOException, Mismatch {
        out.writeStartObject();
        printMembers(message);
        out.writeEndObject();
    }

    private boolean printDecimal(MessageView message) throws IOException, Mismatch {
        byte[] unscaled = message.bytes(message.span(message.layout().field(1)));
        String number = ConnectType.decimal(unscaled.length == 0 ? new byte[1] : unscaled, (int)
                message.number(message.layout().field(3)));
        if (number != null) out.writeNumber(number);
        return number != null;
    }

    private void printTypedMembers(MessageView message) throws IOException, Mismatch {
        for (MessageLayout.Member member : message.layout().members()) {
            FieldLayout field = member.field();
            boolean isPresent = field.equals(message.layout().find(field.number))
                    && !message.spans(field).isEmpty();
            String absent = isPresent ? null : field.absentJson();
            if (!isPresent && absent == null) continue;
            out.writeFieldName(member.name());
            if (absent != null) {
                requireRoom(0);
                out.writeRawValue(absent);
            } else if (field.becameList()) {
                out.writeStartArray();
                printField(message, field);
                out.writeEndArray();
            } else {
                printField(message, field);
            }
        }
    }

    private void printMembers(MessageView message) throws IOException, Mismatch {
        if (isTyped) {
            printTypedMembers(message);
            return;
        }
        for (FieldLayout field : message.fields()) {
            out.writeFieldName(field.name());
            printField(message, field);
        }
    }

    private void printAny(MessageView any) throws IOException, Mismatch {
        String url = any.string(any.span(any.layout().field(1)));
        Span content = any.span(any.layout().field(2));
        out.writeStartObject();
        if (!any.fields().isEmpty()) {
            out.writeStringField(WellKnownType.TYPE_MEMBER, url);
            Optional<MessageView> message = unpack(url, any.slice(content), any.depth() + 1);
            if (message.isEmpty()) {
                out.writeFieldName(WellKnownType.BYTES_MEMBER);
                printBytes(any, FieldDescriptor.Type.BYTES, content);
            } else if (WellKnownType.of(message.get().layout()) == WellKnownType.NONE) {
                printMembers(message.get());
            } else {
                out.writeFieldName(WellKnownType.VALUE_MEMBER);
                printMessage(message.get());
            }
        }
        out.writeEndObject();
    }

    private Optional<MessageView> unpack(String url, ByteBuffer content, int depth) {
        Optional<MessageLayout> layout = layouts.forTypeUrl(url);
        if (layout.isEmpty()) return Optional.empty();
        try {
            ProtobufValidator.validate(layout.get(), new WireReader(content), depth);
            return Optional.of(MessageView.of(layout.get(), content, depth));
        } catch (Mismatch e) {
            return Optional.empty();
        }
    }

    private void printField(MessageView message, FieldLayout field) throws IOException, Mismatch {
        requireRoom(0);
        if (field.descriptor.isMapField()) printMap(message, field);
        else if (field.descriptor.isRepeated()) printArray(message, field);
        else if (field.isMessage()) printMessage(message.message(field, message.spans(field)));
        else if (field.wireType == WIRETYPE_LENGTH_DELIMITED)
            printBytes(message, field.shownAs.getType(), message.span(field));
        else printNumber(field, message.number(field));
    }

    private void printMap(MessageView message, FieldLayout field) throws IOException, Mismatch {
        FieldLayout key = field.message().field(1);
        Map<String, Span> entries = new LinkedHashMap<>();
        for (Span span : message.spans(field)) {
            MessageView entry = message.message(field, List.of(span));
            entries.put(
                    key.type == FieldDescriptor.Type.STRING
                            ? entry.string(entry.span(key))
                            : integer(key.type, entry.number(key)),
                    span);
        }
        out.writeStartObject();
        for (var entry : entries.entrySet()) {
            out.writeFieldName(entry.getKey());
            printField(
                    message.message(field, List.of(entry.getValue())),
                    field.message().field(2));
        }
        out.writeEndObject();
    }

    private void printArray(MessageView message, FieldLayout field) throws IOException, Mismatch {
        out.writeStartArray();
        for (Span span : message.spans(field)) {
            requireRoom(0);
            if (field.isMessage()) printMessage(message.message(field, List.of(span)));
            else if (field.wireType == WIRETYPE_LENGTH_DELIMITED) printBytes(message, field.shownAs.getType(), span);
            else printNumbers(field, message.reader(span));
        }
        out.writeEndArray();
    }

    private void printNumbers(FieldLayout field, WireReader in) throws IOException, Mismatch {
        while (in.hasMore()) printNumber(field, in.number(field.wireType));
    }

    private void printBytes(MessageView message, FieldDescriptor.Type type, Span span) throws IOException, Mismatch {
        // A character takes at most three bytes for each `char`.
        requireRoom((span.end() - span.start()) / 3);
        if (type == FieldDescriptor.Type.STRING) out.writeString(message.string(span));
        else out.writeBinary(message.bytes(span));
    }

    private void printNumber(FieldLayout field, long bits) throws IOException, Mismatch {
        requireRoom(0);
        printNumber(field, bits, isTyped, out);
    }

    static void printNumber(FieldLayout field, long bits, boolean isTyped, JsonGenerator out) throws IOException {
        FieldDescriptor.Type type = field.shownAs.getType();
        switch (type) {
            case BOOL -> out.writeBoolean(bits != 0);
            // Jackson quotes NaN and the infinities, as the mapping demands.
            case FLOAT -> out.writeNumber(Float.intBitsToFloat((int) bits));
            case DOUBLE -> out.writeNumber(Double.longBitsToDouble(bits));
            case ENUM -> printEnum(field, (int) bits, out);
            case INT64, UINT64, SINT64, FIXED64, SFIXED64 -> {
                if (isTyped) out.writeNumber(integer(type, bits));
                else out.writeString(integer(type, bits));
            }
            default -> out.writeNumber(integer(type, bits));
        }
    }

    private static void printEnum(FieldLayout field, int number, JsonGenerator out) throws IOException {
        String constant = field.constantName(number);
        if (WellKnownType.isNullValue(field)) out.writeNull();
        else if (constant == null) out.writeNumber(number);
        else out.writeString(constant);
    }

    private static String integer(FieldDescriptor.Type type, long bits) {
        return switch (type) {
            case BOOL -> Boolean.toString(bits != 0);
            case INT32, SFIXED32 -> Integer.toString((int) bits);
            case UINT32, FIXED32 -> Integer.toUnsignedString((int) bits);
            case SINT32 -> Integer.toString(CodedInputStream.decodeZigZag32((int) bits));
            case SINT64 -> Long.toString(CodedInputStream.decodeZigZag64(bits));
            case UINT64, FIXED64 -> Long.toUnsignedString(bits);
            default -> Long.toString(bits);
        };
    }

    private void requireRoom(int chars) throws Mismatch {
        if ((long) text.getBuffer().length() + out.getOutputBuffered() + chars > SchemaLimits.MAX_DECODED_CHARS) {
            throw new Mismatch(
                    "the JSON is longer than the limit of " + SchemaLimits.MAX_DECODED_CHARS + " characters");
        }
    }
}
