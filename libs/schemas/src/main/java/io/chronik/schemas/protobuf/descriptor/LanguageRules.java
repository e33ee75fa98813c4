package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.Strictness;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The rules of the language that protoc enforces and protobuf-java does not. [Strictness#LENIENT] keeps only those
/// that decoding relies on.
final class LanguageRules {
    private final Positions positions;
    private final boolean strict;
    private final boolean proto3;

    private LanguageRules(Positions positions, boolean strict, boolean proto3) {
        this.positions = positions;
        this.strict = strict;
        this.proto3 = proto3;
    }

    static void check(FileDescriptor file, Positions positions, Strictness strictness) throws InvalidSchemaException {
        var rules = new LanguageRules(
                positions,
                strictness == Strictness.STRICT,
                file.toProto().getSyntax().equals("proto3"));
        for (Descriptor message : file.getMessageTypes()) rules.checkMessage(message);
        if (rules.strict) rules.checkEnums(file.getEnumTypes());
    }

    private void checkMessage(Descriptor message) throws InvalidSchemaException {
        if (message.getOptions().getMapEntry()) checkMapEntry(message);
        for (FieldDescriptor field : message.getFields()) {
            require(
                    field.getNumber() <= DescriptorDraft.MAX_FIELD_NUMBER,
                    field,
                    "the highest field number is " + DescriptorDraft.MAX_FIELD_NUMBER);
        }
        if (strict) {
            checkFields(message);
            checkRanges(message);
            checkEnums(message.getEnumTypes());
        }
        for (Descriptor nested : message.getNestedTypes()) checkMessage(nested);
    }

    private void checkMapEntry(Descriptor entry) throws InvalidSchemaException {
        FieldDescriptor key = entry.findFieldByNumber(1);
        FieldDescriptor value = entry.findFieldByNumber(2);
        if (key == null || value == null || entry.getFields().size() != 2 || key.isRepeated() || value.isRepeated()) {
            throw positions.error(entry.getFullName(), "a map entry has exactly the fields key = 1 and value = 2");
        }
        boolean validKey = switch (key.getJavaType()) {
            case INT, LONG, BOOLEAN, STRING -> true;
            case FLOAT, DOUBLE, BYTE_STRING, ENUM, MESSAGE -> false;
        };
        require(validKey, key, "a map's key must be an integer, a bool or a string");
    }

    private void checkFields(Descriptor message) throws InvalidSchemaException {
        Set<String> reservedNames = new HashSet<>(message.toProto().getReservedNameList());
        Set<String> jsonNames = new HashSet<>();
        for (FieldDescriptor field : message.getFields()) {
            require(
                    field.getNumber() < 19_000 || field.getNumber() > 19_999,
                    field,
                    "Protobuf reserves the numbers 19000 to 19999; use another");
            require(!reservedNames.contains(field.getName()), field, "the name is reserved; use another");
            require(!proto3 || !field.hasDefaultValue(), field, "proto3 has no explicit defaults; remove it");
            require(
                    !proto3 || jsonNames.add(field.getJsonName()),
                    field,
                    "another field has the same JSON name; rename one");
        }
    }

    private void checkRanges(Descriptor message) throws InvalidSchemaException {
        NavigableMap<Integer, GenericDescriptor> byNumber = new TreeMap<>();
        for (FieldDescriptor field : message.getFields()) byNumber.put(field.getNumber(), field);
        for (var range : message.toProto().getReservedRangeList()) {
            require(
                    range.getStart() > 0 && range.getStart() < range.getEnd(),
                    message,
                    "a reserved range is empty or starts below 1");
            requireUnused(byNumber, range.getStart(), range.getEnd() - 1, "reserved");
        }
        for (var range : message.toProto().getExtensionRangeList()) {
            require(!proto3, message, "proto3 has no extension ranges; use google.protobuf.Any");
            require(
                    range.getStart() > 0 && range.getStart() < range.getEnd(),
                    message,
                    "an extension range is empty or starts below 1");
            requireUnused(byNumber, range.getStart(), range.getEnd() - 1, "in an extension range");
        }
    }

    /// The constants of all enums in one scope share that scope.
    private void checkEnums(List<EnumDescriptor> siblings) throws InvalidSchemaException {
        Map<String, EnumDescriptor> owners = new HashMap<>();
        for (EnumDescriptor type : siblings) {
            checkEnum(type);
            for (EnumValueDescriptor value : type.getValues()) {
                EnumDescriptor other = owners.put(value.getName(), type);
                if (other == null) continue;
                throw positions.error(
                        value.getFullName(),
                        other.getName() + " in the same scope has this constant too; add a prefix");
            }
        }
    }

    private void checkEnum(EnumDescriptor type) throws InvalidSchemaException {
        EnumValueDescriptor first = type.getValues().getFirst();
        require(
                type.isClosed() || first.getNumber() == 0,
                first,
                "the first constant of an open enum, as in proto3, must be 0");
        Set<String> reservedNames = new HashSet<>(type.toProto().getReservedNameList());
        NavigableMap<Integer, GenericDescriptor> byNumber = new TreeMap<>();
        for (EnumValueDescriptor value : type.getValues()) {
            boolean unique = byNumber.put(value.getNumber(), value) == null;
            require(
                    unique || type.getOptions().getAllowAlias(),
                    value,
                    "the number is already used; use another, or set option allow_alias = true");
            require(!reservedNames.contains(value.getName()), value, "the name is reserved; use another");
        }
        for (var range : type.toProto().getReservedRangeList()) {
            requireUnused(byNumber, range.getStart(), range.getEnd(), "reserved");
        }
    }

    private void requireUnused(NavigableMap<Integer, GenericDescriptor> byNumber, int first, int last, String state)
            throws InvalidSchemaException {
        var user = byNumber.ceilingEntry(first);
        if (user == null || user.getKey() > last) return;
        throw positions.error(
                user.getValue().getFullName(), "the number " + user.getKey() + " is " + state + "; use another");
    }

    private void require(boolean condition, GenericDescriptor subject, String reason) throws InvalidSchemaException {
        if (!condition) throw positions.error(subject.getFullName(), reason);
    }
}
