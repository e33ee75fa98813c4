package io.chronik.schemas.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.change.ChangeAssertions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the verdicts on random changes of a schema with what protobuf-java makes of the old schema's data.
@Tag("slow")
class ProtobufEvolutionTest {
    private static final List<String> TYPES = List.of(
            "int32",
            "int64",
            "uint32",
            "uint64",
            "bool",
            "E",
            "sint32",
            "sint64",
            "string",
            "bytes",
            "fixed32",
            "sfixed32",
            "fixed64",
            "sfixed64",
            "float",
            "double",
            "Inner");
    private static final List<String> SHAPES =
            List.of("optional", "plain", "repeated", "map", "oneof", "oneof", "absent");
    private static final int FIELDS_PER_MESSAGE = 3;

    /// `plain` is a field without a label in proto3, and a required field in proto2.
    private record FieldSpec(String shape, String type) {}

    private final Random random = new Random(3);

    @Test
    void whatIsAcceptedAsBackwardCompatibleReadsOldData() throws Exception {
        int accepted = 0;
        int rejectedAndBroken = 0;
        int cases = Protos.cases(400);
        for (int i = 0; i < cases; i++) {
            // Given
            boolean proto3 = random.nextBoolean();
            List<FieldSpec> fields = new ArrayList<>();
            while (fields.size() < 2 * FIELDS_PER_MESSAGE) fields.add(randomField(fields.size()));
            String oldText = text(proto3, fields);
            change(fields);
            String newText = text(proto3, fields);
            ParsedSchema current = Protos.parse(newText);

            // When
            CompatibilityReport report = current.checkCompatibility(Protos.parse(oldText), CompatibilityCheck.BACKWARD);

            // Then
            Descriptor writer = Protos.firstMessage(oldText);
            Descriptor reader = Protos.firstMessage(newText);
            var messages = new RandomMessages(random, !report.warnings().isEmpty() || !report.isCompatible());
            boolean broken = false;
            for (int j = 0; j < 10; j++) {
                DynamicMessage written = messages.next(writer);
                broken |= !reads(reader, written);
                if (report.isCompatible()) current.codec(List.of()).validate(ByteBuffer.wrap(written.toByteArray()));
            }
            assertThat(report.isCompatible() && broken)
                    .as("accepted, but loses data:%n%s%n%s", oldText, newText)
                    .isFalse();
            if (report.isCompatible()) accepted++;
            else if (broken) rejectedAndBroken++;
        }
        assertThat(accepted).isGreaterThan(cases / 5);
        assertThat(rejectedAndBroken).isGreaterThan((cases - accepted) / 3).isGreaterThan(cases / 10);
    }

    @Test
    void typedFormsFollowAnyLaterVersions() throws Exception {
        ChangeAssertions changes = new ChangeAssertions(random);
        for (int i = 0; i < Protos.cases(400); i++) {
            boolean proto3 = random.nextBoolean();
            List<FieldSpec> fields = new ArrayList<>();
            while (fields.size() < 2 * FIELDS_PER_MESSAGE) fields.add(randomField(fields.size()));
            String first = text(proto3, fields);
            List<ParsedSchema> versions = new ArrayList<>(List.of(Protos.parse(first)));
            while (versions.size() < 4) {
                change(fields);
                versions.add(Protos.parse(renamed(text(proto3, fields))));
            }
            Descriptor writer = Protos.firstMessage(first);
            changes.checkHistory(
                    versions,
                    Stream.generate(() -> new RandomMessages(random, random.nextBoolean())
                                    .next(writer)
                                    .toByteArray())
                            .limit(8)
                            .toList());
        }
        changes.assertVariety();
    }

    private String renamed(String text) {
        return switch (random.nextInt(7)) {
            case 0 -> text.replace("f1 = 1", "f2 = 1").replace("f2 = 2", "f1 = 2");
            case 1 -> text.replace("f3 = 3", "g3 = 3");
            case 2 -> text.replace("E0 = 0; E1 = 1;", "E1 = 0; E0 = 1;");
            case 3 -> text.replace("E1 = 1;", "E1 = 2;");
            default -> text;
        };
    }

    private void change(List<FieldSpec> fields) {
        for (int i = random.nextInt(2); i >= 0; i--) {
            int index = random.nextInt(fields.size());
            FieldSpec old = fields.get(index);
            FieldSpec other = randomField(index);
            fields.set(
                    index,
                    random.nextBoolean()
                            ? new FieldSpec(other.shape(), old.type())
                            : new FieldSpec(old.shape(), other.type()));
        }
    }

    /// Only the outer message has fields of the type `Inner`, which is the last in the list.
    private FieldSpec randomField(int index) {
        boolean outer = index < FIELDS_PER_MESSAGE;
        String type = outer && random.nextInt(3) == 0 ? "Inner" : TYPES.get(random.nextInt(TYPES.size() - 1));
        return new FieldSpec(SHAPES.get(random.nextInt(SHAPES.size())), type);
    }

    private static String text(boolean proto3, List<FieldSpec> fields) {
        return (proto3 ? Protos.PROTO3 : Protos.PROTO2)
                + "message Outer {" + body(proto3, fields.subList(0, FIELDS_PER_MESSAGE))
                + "} message Inner {" + body(proto3, fields.subList(FIELDS_PER_MESSAGE, fields.size()))
                + "} enum E { E0 = 0; E1 = 1; }";
    }

    private static String body(boolean proto3, List<FieldSpec> fields) {
        var body = new StringBuilder();
        List<String> oneof = new ArrayList<>();
        for (int number = 1; number <= fields.size(); number++) {
            FieldSpec field = fields.get(number - 1);
            String name = " f" + number + " = " + number + "; ";
            switch (field.shape()) {
                case "absent" -> {}
                case "oneof" -> oneof.add(field.type() + name);
                case "map" -> body.append("map<string, " + field.type() + ">" + name);
                case "plain" -> body.append((proto3 ? "" : "required ") + field.type() + name);
                default -> body.append(field.shape() + " " + field.type() + name);
            }
        }
        return body + (oneof.isEmpty() ? "" : oneof.stream().collect(Collectors.joining("", "oneof o { ", "}")));
    }

    private static boolean reads(Descriptor reader, Message written) {
        try {
            return keepsValues(DynamicMessage.parseFrom(reader, written.toByteString()), written);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /// Whether each written field that the reader knows arrived with its value; the last one if there were several.
    private static boolean keepsValues(Message read, Message written) {
        for (var entry : written.getAllFields().entrySet()) {
            FieldDescriptor field =
                    read.getDescriptorForType().findFieldByNumber(entry.getKey().getNumber());
            if (field == null) continue;
            if (read.getUnknownFields().hasField(field.getNumber())) return false;
            if (field.isRepeated() && read.getRepeatedFieldCount(field) == 0) return false;
            if (!field.isRepeated() && field.hasPresence() && !read.hasField(field)) return false;
            Object expected = last(entry.getValue());
            Object actual = last(read.getField(field));
            boolean same = (expected instanceof Message a && actual instanceof Message b)
                    ? keepsValues(b, a)
                    : meaning(expected).equals(meaning(actual));
            if (!same) return false;
        }
        return true;
    }

    private static Object last(Object value) {
        return value instanceof List<?> values ? values.getLast() : value;
    }

    private static String meaning(Object value) {
        return switch (value) {
            case Boolean flag -> flag ? "1" : "0";
            case EnumValueDescriptor constant -> Integer.toString(constant.getNumber());
            case ByteString bytes -> bytes.toStringUtf8();
            // protobuf-java holds unsigned 32-bit values in an int, so only the low bits compare across widths.
            case Long number -> Integer.toString(number.intValue());
            default -> value.toString();
        };
    }
}
