package io.chronik.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/// Compares the two versions of one field number.
final class FieldCompatibility {
    /// Types with the same encoding read each other's values.
    private enum Encoding {
        VARINT,
        ZIGZAG,
        BYTES,
        FIXED32,
        FIXED64,
        FLOAT,
        DOUBLE,
        MAP,
        MESSAGE,
        GROUP
    }

    private final ProtobufFindings findings;
    private final BiConsumer<Descriptor, Descriptor> compareMessages;

    /// Keyed by the reader's and the writer's enum: many fields can share one large enum.
    private final Map<List<Object>, Boolean> hasAllConstants = new HashMap<>();

    /// @param compareMessages takes the reader's and the writer's type of a message field
    FieldCompatibility(ProtobufFindings findings, BiConsumer<Descriptor, Descriptor> compareMessages) {
        this.findings = findings;
        this.compareMessages = compareMessages;
    }

    void compare(FieldDescriptor reader, FieldDescriptor writer) {
        if (!hasCompatibleType(reader, writer)) {
            reportChange(reader, writer, typeName(reader), typeName(writer));
            return;
        }
        if (reader.getJavaType() == JavaType.MESSAGE) {
            compareMessages.accept(reader.getMessageType(), writer.getMessageType());
        }
        if (!hasCompatibleLabel(reader, writer)) {
            reportChange(reader, writer, label(reader), label(writer));
        } else if (reader.isRequired() && dropsUnknownValues(reader, writer)) {
            findings.problem(
                    path(reader, writer),
                    "field " + reader.getNumber() + " is required, and " + findings.writer()
                            + " can write values that the enum " + typeName(reader) + " of " + findings.reader()
                            + " lacks",
                    "Keep the field's type and the enum's numbers as they are in the old schema");
        } else {
            warnAboutLoss(reader, writer);
        }
    }

    private static boolean hasCompatibleType(FieldDescriptor reader, FieldDescriptor writer) {
        Encoding encoding = encoding(reader);
        if (encoding != encoding(writer)) return false;
        boolean named = encoding == Encoding.MESSAGE || encoding == Encoding.GROUP;
        return !named || isSameMessage(reader.getMessageType(), writer.getMessageType());
    }

    /// A message may move to another package, because no name is encoded. The well-known types have their own JSON.
    private static boolean isSameMessage(Descriptor reader, Descriptor writer) {
        if (reader.getFullName().equals(writer.getFullName())) return true;
        return !reader.getFile().getPackage().equals("google.protobuf")
                && !writer.getFile().getPackage().equals("google.protobuf")
                && nameInPackage(reader).equals(nameInPackage(writer));
    }

    private static String nameInPackage(Descriptor message) {
        String prefix = message.getFile().getPackage();
        return message.getFullName().substring(prefix.isEmpty() ? 0 : prefix.length() + 1);
    }

    /// Strings, bytes and messages are written alike whether they are repeated or not. Repeated numbers may be packed,
    /// which a singular field cannot read.
    private static boolean hasCompatibleLabel(FieldDescriptor reader, FieldDescriptor writer) {
        if (reader.isRequired() != writer.isRequired()) return false;
        if (reader.isRepeated() == writer.isRepeated()) return true;
        FieldDescriptor repeated = reader.isRepeated() ? reader : writer;
        FieldDescriptor singular = reader.isRepeated() ? writer : reader;
        return !repeated.isPackable() || (!writer.isPacked() && !singular.hasPresence());
    }

    /// A closed enum treats a number that it does not know as an absent field.
    private boolean dropsUnknownValues(FieldDescriptor reader, FieldDescriptor writer) {
        if (reader.getType() != FieldDescriptor.Type.ENUM || !reader.legacyEnumFieldTreatedAsClosed()) return false;
        if (writer.getType() != FieldDescriptor.Type.ENUM || !writer.legacyEnumFieldTreatedAsClosed()) return true;
        return !hasAllConstants.computeIfAbsent(
                List.of(reader.getEnumType(), writer.getEnumType()),
                _ -> writer.getEnumType().getValues().stream()
                        .allMatch(value -> reader.getEnumType().findValueByNumber(value.getNumber()) != null));
    }

    private void warnAboutLoss(FieldDescriptor reader, FieldDescriptor writer) {
        String path = path(reader, writer);
        if (writer.isRepeated() && !reader.isRepeated()) {
            findings.warning(
                    path,
                    "the field " + findings.change(label(reader), label(writer)) + ", so " + findings.reader()
                            + " reads several values as one");
        }
        String change = "the field " + findings.change(typeName(reader), typeName(writer));
        if (reader.getType() == FieldDescriptor.Type.STRING && writer.getType() == FieldDescriptor.Type.BYTES) {
            findings.warning(path, change + ", so " + findings.reader() + " can only read values that are valid UTF-8");
        } else if (encoding(reader) != Encoding.BYTES && !holdsAllValues(reader.getType(), writer.getType())) {
            findings.warning(path, change + ", so values outside the range of " + typeName(reader) + " change");
        }
    }

    private static boolean holdsAllValues(FieldDescriptor.Type reader, FieldDescriptor.Type writer) {
        if (reader == writer) return true;
        return switch (writer) {
            case BOOL -> true;
            case INT32, ENUM ->
                reader == FieldDescriptor.Type.INT32
                        || reader == FieldDescriptor.Type.ENUM
                        || reader == FieldDescriptor.Type.INT64;
            case UINT32 -> reader == FieldDescriptor.Type.INT64 || reader == FieldDescriptor.Type.UINT64;
            case SINT32 -> reader == FieldDescriptor.Type.SINT64;
            default -> false;
        };
    }

    private void reportChange(FieldDescriptor reader, FieldDescriptor writer, String inReader, String inWriter) {
        String fix =
                findings.ofOld(reader, writer).getContainingType().getOptions().getMapEntry()
                        ? "Keep the map's types, or add a map with a new number and reserve the old number"
                        : "Keep the field " + findings.ofOld(inReader, inWriter) + ", or add a field with a new number";
        findings.problem(
                path(reader, writer), "field " + reader.getNumber() + " " + findings.change(inReader, inWriter), fix);
    }

    private String path(FieldDescriptor reader, FieldDescriptor writer) {
        return findings.ofNew(reader, writer).getFullName();
    }

    private static Encoding encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> Encoding.VARINT;
            case SINT32, SINT64 -> Encoding.ZIGZAG;
            case STRING, BYTES -> Encoding.BYTES;
            case FIXED32, SFIXED32 -> Encoding.FIXED32;
            case FIXED64, SFIXED64 -> Encoding.FIXED64;
            case FLOAT -> Encoding.FLOAT;
            case DOUBLE -> Encoding.DOUBLE;
            case MESSAGE -> field.isMapField() ? Encoding.MAP : Encoding.MESSAGE;
            case GROUP -> Encoding.GROUP;
        };
    }

    private static String typeName(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE ->
                field.isMapField() ? "a map" : field.getMessageType().getFullName();
            case GROUP -> "the group " + field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String label(FieldDescriptor field) {
        if (field.isRepeated()) return "repeated";
        if (field.isRequired()) return "required";
        return field.hasPresence() ? "optional" : "singular";
    }
}
