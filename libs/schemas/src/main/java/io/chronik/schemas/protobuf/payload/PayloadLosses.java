package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Finds out in one pass whether a valid payload can be told from its typed form.
final class PayloadLosses {
    private final MessageLayouts layouts;
    private final ByteBuffer payload;
    private final WireReader in;

    private PayloadLosses(MessageLayouts layouts, ByteBuffer payload) {
        this.layouts = layouts;
        this.payload = payload;
        this.in = new WireReader(payload);
    }

    static boolean showsAll(MessageCodec codec, ByteBuffer payload) {
        try {
            return new PayloadLosses(codec.layouts(), payload).showsMessage(codec.layout(), 0);
        } catch (Mismatch notUtf8) {
            return false;
        }
    }

    private boolean showsMessage(MessageLayout layout, int depth) throws Mismatch {
        Mismatch.requireDepth(depth);
        int start = in.position();
        BitSet seen = new BitSet();
        Set<String> mapKeys = null;
        while (in.hasMore()) {
            int tag = in.tag();
            if ((tag & 7) == WIRETYPE_END_GROUP) break;
            FieldLayout field = layout.find(tag >>> 3);
            if (field == null || replacesValue(field, seen)) return false;
            if (field.descriptor.isMapField()) {
                if (mapKeys == null) mapKeys = new HashSet<>();
                if (!mapKeys.add(field.number + ":" + nextKey(field.message(), depth))) return false;
            }
            if (!showsValue(field, tag & 7, depth)) return false;
        }
        for (FieldLayout field : layout.withoutPresenceNow())
            if (!seen.get(2 * field.descriptor.getIndex())) return false;
        return WellKnownType.of(layout) != WellKnownType.ANY
                || showsContent(MessageView.of(layout, payload.slice(start, in.position() - start), depth));
    }

    /// @param seen has an even bit for each field, and an odd one for each oneof
    private static boolean replacesValue(FieldLayout field, BitSet seen) {
        if (field.descriptor.isRepeated()) return false;
        OneofDescriptor oneof = field.descriptor.getRealContainingOneof();
        int own = 2 * field.descriptor.getIndex();
        int shared = oneof == null ? own : 2 * oneof.getIndex() + 1;
        boolean wasSet = seen.get(shared);
        seen.set(own);
        seen.set(shared);
        return wasSet;
    }

    private String nextKey(MessageLayout entry, int depth) throws Mismatch {
        WireReader ahead = new WireReader(payload, in.position(), payload.limit());
        var _ = ahead.enter();
        FieldLayout key = entry.field(1);
        boolean isText = key.type == FieldDescriptor.Type.STRING;
        while (ahead.hasMore()) {
            int tag = ahead.tag();
            if (tag >>> 3 == key.number) {
                if (!isText) return Long.toString(ahead.number(key.wireType));
                byte[] text = new byte[ahead.length()];
                payload.get(ahead.position(), text);
                return new String(text, UTF_8);
            }
            ahead.skip(tag, depth);
        }
        return isText ? "" : "0";
    }

    private boolean showsValue(FieldLayout field, int wireType, int depth) throws Mismatch {
        if (field.type == FieldDescriptor.Type.GROUP) return showsMessage(field.message(), depth + 1);
        if (wireType != WIRETYPE_LENGTH_DELIMITED) return showsNumber(field);
        if (field.isMessage() || field.packable) {
            int outerEnd = in.enter();
            if (field.isMessage() && !showsMessage(field.message(), depth + 1)) return false;
            while (in.hasMore()) if (!showsNumber(field)) return false;
            in.leave(outerEnd);
        } else if (!field.needsUtf8
                && (field.type == FieldDescriptor.Type.STRING
                        || field.shownAs.getType() == FieldDescriptor.Type.STRING)) {
            in.skipUtf8();
        } else {
            in.advance(in.length());
        }
        return true;
    }

    private boolean showsNumber(FieldLayout field) throws Mismatch {
        long bits = in.number(field.wireType);
        FieldDescriptor.Type shown = field.shownAs.getType();
        if (FieldConversion.narrow(field.type, FieldConversion.narrow(shown, bits)) != bits) return false;
        if (shown != FieldDescriptor.Type.ENUM) return true;
        if (WellKnownType.isNullValue(field)) return bits == 0;
        if (field.shownAs.getEnumType().findValueByNumber((int) bits) != null) return true;
        // The name of a removed constant can have been given to another number.
        String name = field.constantName((int) bits);
        return name != null && field.shownAs.getEnumType().findValueByName(name) == null;
    }

    /// Content that cannot be decoded is shown as bytes.
    private boolean showsContent(MessageView any) throws Mismatch {
        Optional<MessageLayout> layout =
                layouts.forTypeUrl(any.string(any.span(any.layout().field(1))));
        ByteBuffer content = any.slice(any.span(any.layout().field(2)));
        return layout.isEmpty()
                || new MessageCodec(layout.get(), layouts).misfit(content) == Integer.MAX_VALUE
                || new PayloadLosses(layouts, content).showsMessage(layout.get(), any.depth() + 1);
    }
}
