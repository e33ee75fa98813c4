package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What reading a field needs from its descriptor, which works most of it out again on each call.
final class FieldLayout {
    final FieldDescriptor descriptor;
    final int number;
    final FieldDescriptor.Type type;
    final int wireType;
    final boolean packable;
    final boolean needsUtf8;
    final boolean closedEnum;

    /// The position among the message's required fields, or -1.
    final int requiredIndex;

    /// The field in the latest version that has it, whose name and presence the typed form has.
    final FieldDescriptor latest;

    /// The version whose kind of value the typed form has. Numbers are never read as a narrower type.
    final FieldDescriptor shownAs;

    private final List<FieldDescriptor> later;
    private final MessageLayout.Source layouts;

    /// Set on first use, since types can be recursive. Threads that race store the same immutable layout.
    private @Nullable MessageLayout message;

    FieldLayout(
            FieldDescriptor descriptor, List<FieldDescriptor> later, int requiredIndex, MessageLayout.Source layouts) {
        this.later = later;
        this.latest = later.isEmpty() ? descriptor : later.getLast();
        this.shownAs = keepsItsType(descriptor, latest) ? descriptor : latest;
        this.descriptor = descriptor;
        this.number = descriptor.getNumber();
        this.type = descriptor.getType();
        this.wireType = descriptor.getLiteType().getWireType();
        this.packable = descriptor.isPackable();
        this.needsUtf8 = type == FieldDescriptor.Type.STRING && descriptor.needsUtf8Check();
        this.closedEnum = type == FieldDescriptor.Type.ENUM && descriptor.legacyEnumFieldTreatedAsClosed();
        this.requiredIndex = requiredIndex;
        this.layouts = layouts;
    }

    private static boolean keepsItsType(FieldDescriptor written, FieldDescriptor latest) {
        Set<JavaType> types = EnumSet.of(written.getJavaType(), latest.getJavaType());
        return types.contains(JavaType.MESSAGE)
                || Collections.disjoint(
                        types, EnumSet.of(JavaType.STRING, JavaType.BYTE_STRING, JavaType.ENUM, JavaType.BOOLEAN));
    }

    /// Whether a later version has made a list of this single value.
    boolean becameList() {
        return !descriptor.isRepeated() && latest.isRepeated() && !latest.isMapField();
    }

    /// The typed form of the field in a payload that does not set it; null if it is left out.
    @Nullable
    String absentJson() {
        if (latest.hasPresence() && descriptor.hasPresence()) return null;
        if (descriptor.isMapField()) return "{}";
        if (descriptor.isRepeated() || becameList()) return "[]";
        return switch (shownAs.getJavaType()) {
            case MESSAGE -> "null";
            case STRING, BYTE_STRING -> "\"\"";
            case BOOLEAN -> "false";
            case INT, LONG -> "0";
            case FLOAT, DOUBLE -> "0.0";
            case ENUM -> {
                String name = constantName(0);
                yield WellKnownType.isNullValue(this) ? "null" : name == null ? "0" : "\"" + name + "\"";
            }
        };
    }

    /// Call it for a field that is shown as an enum. A constant that was removed keeps the writer's name.
    @Nullable
    String constantName(int value) {
        EnumValueDescriptor constant = shownAs.getEnumType().findValueByNumber(value);
        if (constant == null && type == FieldDescriptor.Type.ENUM)
            constant = descriptor.getEnumType().findValueByNumber(value);
        return constant == null ? null : constant.getName();
    }

    /// The opposite of [#constantName].
    @Nullable
    EnumValueDescriptor constant(String name) {
        EnumValueDescriptor constant = shownAs.getEnumType().findValueByName(name);
        return constant == null && type == FieldDescriptor.Type.ENUM
                ? descriptor.getEnumType().findValueByName(name)
                : constant;
    }

    String name() {
        return descriptor.getName();
    }

    boolean isMessage() {
        return type == FieldDescriptor.Type.MESSAGE || type == FieldDescriptor.Type.GROUP;
    }

    MessageLayout message() {
        MessageLayout known = message;
        if (known == null)
            message = known = layouts.of(
                    descriptor.getMessageType(),
                    later.stream()
                            .filter(version -> version.getJavaType() == JavaType.MESSAGE)
                            .map(FieldDescriptor::getMessageType)
                            .toList());
        return known;
    }
}
