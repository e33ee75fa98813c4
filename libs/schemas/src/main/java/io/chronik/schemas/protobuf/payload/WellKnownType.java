package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.ListValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import com.google.protobuf.WrappersProto;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// The forms that the JSON mapping gives to the types in `google.protobuf`.
enum WellKnownType {
    /// An ordinary message: an object of its fields.
    NONE,
    /// The wrappers, `Struct` and `ListValue`: the JSON of their only field.
    SINGLE_FIELD,
    VALUE,
    ANY,
    TIMESTAMP,
    DURATION,
    FIELD_MASK;

    /// The member of an `Any` that names its type.
    static final String TYPE_MEMBER = "@type";

    /// The member of an `Any` that holds a well-known type.
    static final String VALUE_MEMBER = "value";

    /// The member of an `Any` that holds content which cannot be decoded, in base64. The mapping itself has no form
    /// for that, and would make the whole record unreadable.
    static final String BYTES_MEMBER = "@bytes";

    private static final Map<Descriptor, WellKnownType> TYPES = types();

    static WellKnownType of(MessageLayout layout) {
        return of(layout.descriptor());
    }

    static WellKnownType of(Descriptor message) {
        return TYPES.getOrDefault(message, NONE);
    }

    static Set<Descriptor> descriptors() {
        return TYPES.keySet();
    }

    /// Whether this is the message in which Kafka Connect's Protobuf converter writes a decimal.
    static boolean isDecimal(MessageLayout layout) {
        FieldLayout unscaled = layout.find(1);
        FieldLayout scale = layout.find(3);
        return layout.descriptor().getFullName().equals("confluent.type.Decimal")
                && unscaled != null
                && unscaled.type == FieldDescriptor.Type.BYTES
                && scale != null
                && scale.type == FieldDescriptor.Type.INT32;
    }

    /// Whether a field that is set can be JSON's null.
    static boolean canBeNull(FieldLayout field) {
        return isNullValue(field) || (field.isMessage() && of(field.message()) == VALUE);
    }

    static boolean isNullValue(FieldLayout field) {
        return field.type == FieldDescriptor.Type.ENUM
                && field.descriptor.getEnumType().equals(NullValue.getDescriptor());
    }

    private static Map<Descriptor, WellKnownType> types() {
        Map<Descriptor, WellKnownType> types = new HashMap<>();
        for (Descriptor wrapper : WrappersProto.getDescriptor().getMessageTypes()) types.put(wrapper, SINGLE_FIELD);
        types.put(Struct.getDescriptor(), SINGLE_FIELD);
        types.put(ListValue.getDescriptor(), SINGLE_FIELD);
        types.put(Value.getDescriptor(), VALUE);
        types.put(Any.getDescriptor(), ANY);
        types.put(Timestamp.getDescriptor(), TIMESTAMP);
        types.put(Duration.getDescriptor(), DURATION);
        types.put(FieldMask.getDescriptor(), FIELD_MASK);
        return Map.copyOf(types);
    }
}
