package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.google.protobuf.Descriptors.OneofDescriptor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;

/// Where the fields of one valid message lie in its buffer. Repeated occurrences are resolved as parsers do it: the
/// last scalar and the last member of a oneof win, and messages are merged. Unknown fields are left out.
final class MessageView {
    /// The content of one occurrence: a value, or a run of packed numbers.
    record Span(int start, int end) {}

    private static final Span ABSENT = new Span(0, 0);

    private final MessageLayout layout;
    private final ByteBuffer buffer;
    private final int depth;
    private final TreeMap<FieldLayout, List<Span>> spans =
            new TreeMap<>(Comparator.comparingInt(field -> field.number));

    private MessageView(MessageLayout layout, ByteBuffer buffer, List<Span> parts, int depth) throws Mismatch {
        this.layout = layout;
        this.buffer = buffer;
        this.depth = depth;
        Map<OneofDescriptor, FieldLayout> chosen = new HashMap<>();
        for (Span part : parts) {
            WireReader in = reader(part);
            while (in.hasMore()) readField(in, chosen);
        }
    }

    static MessageView of(MessageLayout layout, ByteBuffer payload, int depth) throws Mismatch {
        return new MessageView(layout, payload, List.of(new Span(payload.position(), payload.limit())), depth);
    }

    MessageLayout layout() {
        return layout;
    }

    int depth() {
        return depth;
    }

    /// The fields that are present, by number.
    SequencedSet<FieldLayout> fields() {
        return spans.navigableKeySet();
    }

    List<Span> spans(FieldLayout field) {
        return spans.getOrDefault(field, List.of());
    }

    /// The value of a singular field; empty if it is absent.
    Span span(FieldLayout field) {
        return spans.containsKey(field) ? spans(field).getLast() : ABSENT;
    }

    /// The bits of a singular number; 0 if it is absent.
    long number(FieldLayout field) throws Mismatch {
        return spans.containsKey(field) ? reader(span(field)).number(field.wireType) : 0;
    }

    MessageView message(FieldLayout field, List<Span> parts) throws Mismatch {
        return new MessageView(field.message(), buffer, parts, depth + 1);
    }

    WireReader reader(Span span) {
        return new WireReader(buffer, span.start(), span.end());
    }

    ByteBuffer slice(Span span) {
        return buffer.slice(span.start(), span.end() - span.start());
    }

    byte[] bytes(Span span) {
        byte[] bytes = new byte[span.end() - span.start()];
        buffer.get(span.start(), bytes);
        return bytes;
    }

    String string(Span span) {
        return new String(bytes(span), StandardCharsets.UTF_8);
    }

    private void readField(WireReader in, Map<OneofDescriptor, FieldLayout> chosen) throws Mismatch {
        int tag = in.tag();
        Span span;
        if ((tag & 7) == WIRETYPE_LENGTH_DELIMITED) {
            int length = in.length();
            span = new Span(in.position(), in.position() + length);
            in.advance(length);
        } else {
            span = new Span(in.position(), in.skip(tag, depth));
        }
        FieldLayout field = layout.find(tag >>> 3);
        if (field == null) return;
        OneofDescriptor oneof = field.descriptor.getRealContainingOneof();
        FieldLayout previous = oneof == null ? null : chosen.put(oneof, field);
        if (previous != null && previous.number != field.number) spans.remove(previous);
        List<Span> occurrences = spans.computeIfAbsent(field, _ -> new ArrayList<>(1));
        if (!field.isMessage() && !field.descriptor.isRepeated()) occurrences.clear();
        occurrences.add(span);
    }
}
