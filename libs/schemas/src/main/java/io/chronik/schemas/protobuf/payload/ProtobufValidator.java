package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Checks a payload in one pass, without building its values.
///
/// Unknown fields are legal. It is stricter than Protobuf's parsers in two ways: a known field with the wrong wire
/// type is an error rather than an unknown field, and each occurrence of a message must have its required fields.
final class ProtobufValidator {
    /// No field has the number 0, so this tag never occurs.
    private static final int NO_CLOSING_TAG = 0;

    private ProtobufValidator() {}

    /// Returns the number of unknown fields.
    static int validate(MessageLayout layout, WireReader in, int depth) throws Mismatch {
        return message(layout, in, depth, NO_CLOSING_TAG);
    }

    private static int message(MessageLayout layout, WireReader in, int depth, int closingTag) throws Mismatch {
        Mismatch.requireDepth(depth);
        int unknown = 0;
        long firstRequired = 0;
        BitSet furtherRequired = null;
        while (in.hasMore() || closingTag != NO_CLOSING_TAG) {
            int tag = in.tag();
            if (tag == closingTag) break;
            FieldLayout field = layout.find(tag >>> 3);
            if (field == null) {
                in.skip(tag, depth);
                unknown++;
                continue;
            }
            try {
                unknown += value(field, tag & 7, in, depth);
            } catch (Mismatch e) {
                throw e.at(field.name());
            }
            if (field.requiredIndex >= Long.SIZE) {
                if (furtherRequired == null) furtherRequired = new BitSet();
                furtherRequired.set(field.requiredIndex);
            } else if (field.requiredIndex >= 0) {
                firstRequired |= 1L << field.requiredIndex;
            }
        }
        requireAll(layout.required(), firstRequired, furtherRequired);
        return unknown;
    }

    private static int value(FieldLayout field, int wireType, WireReader in, int depth) throws Mismatch {
        if (wireType != field.wireType) {
            if (!field.packable || wireType != WIRETYPE_LENGTH_DELIMITED) throw wrongWireType(field, wireType);
            int outerEnd = in.enter();
            while (in.hasMore()) in.number(field.wireType);
            in.leave(outerEnd);
        } else if (field.type == FieldDescriptor.Type.MESSAGE) {
            int outerEnd = in.enter();
            int unknown = message(field.message(), in, depth + 1, NO_CLOSING_TAG);
            in.leave(outerEnd);
            return unknown;
        } else if (field.type == FieldDescriptor.Type.GROUP) {
            return message(field.message(), in, depth + 1, (field.number << 3) | WIRETYPE_END_GROUP);
        } else if (field.needsUtf8) {
            in.skipUtf8();
        } else if (field.closedEnum && field.requiredIndex >= 0) {
            // Parsers set an unknown number aside, and then miss the required field.
            if (field.descriptor.getEnumType().findValueByNumber((int) in.number(wireType)) == null) {
                throw new Mismatch("the value of this required field is not a constant of its enum");
            }
        } else {
            in.skip(wireType, depth);
        }
        return 0;
    }

    private static void requireAll(List<FieldLayout> required, long first, @Nullable BitSet further) throws Mismatch {
        for (int i = 0; i < required.size(); i++) {
            boolean present = i < Long.SIZE ? (first & (1L << i)) != 0 : (further != null && further.get(i));
            if (!present) {
                throw new Mismatch("the required field is missing")
                        .at(required.get(i).name());
            }
        }
    }

    private static Mismatch wrongWireType(FieldLayout field, int wireType) {
        return new Mismatch("field " + field.number + " has wire type " + wireType + ", but its type "
                + field.type.name().toLowerCase(Locale.ROOT) + " has wire type " + field.wireType);
    }
}
