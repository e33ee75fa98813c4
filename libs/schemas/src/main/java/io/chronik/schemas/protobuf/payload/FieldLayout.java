package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.FieldDescriptor;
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

    private final MessageLayouts layouts;

    /// Set on first use, since types can be recursive. Threads that race store the same immutable layout.
    private @Nullable MessageLayout message;

    FieldLayout(FieldDescriptor descriptor, int requiredIndex, MessageLayouts layouts) {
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

    String name() {
        return descriptor.getName();
    }

    boolean isMessage() {
        return type == FieldDescriptor.Type.MESSAGE || type == FieldDescriptor.Type.GROUP;
    }

    MessageLayout message() {
        MessageLayout known = message;
        if (known == null) message = known = layouts.of(descriptor.getMessageType());
        return known;
    }
}
