package io.chronik.schemas.protobuf.payload;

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
