package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.connect.ConnectEnvelope;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// How a search decodes the keys and values of its topic.
public record Decoding(RecordDecoder decoder, String topic) {
    /// Shows and matches the stored bytes.
    public static final Decoding NONE = new Decoding(RecordDecoder.NONE, "");

    private static final byte[] KEY_HEADER = RecordPart.KEY.header().getBytes(UTF_8);
    private static final byte[] VALUE_HEADER = RecordPart.VALUE.header().getBytes(UTF_8);

    /// The record as filters see it, with JSON in place of the parts that have a schema, and with their typed forms.
    RecordView readable(RecordView record) {
        Decoded keyForm = decode(record, RecordPart.KEY, true);
        Decoded valueForm = decode(record, RecordPart.VALUE, true);
        ByteRange typedKey = jsonOf(keyForm, null);
        ByteRange typedValue = jsonOf(valueForm, null);
        Decoded key = decode(record, RecordPart.KEY);
        Decoded value = decode(record, RecordPart.VALUE);
        if (typedKey == null
                && typedValue == null
                && !(key instanceof Decoded.AsJson || value instanceof Decoded.AsJson)) return record;
        return new RecordView(
                record.offset(),
                record.timestamp(),
                jsonOf(key, record.key()),
                jsonOf(value, record.value()),
                record.headers(),
                typedKey,
                typedValue,
                (part, path) -> presentPath(part, part == RecordPart.KEY ? keyForm : valueForm, path));
    }

    private String presentPath(RecordPart part, Decoded form, String path) {
        return form instanceof Decoded.Typed typed
                ? decoder.renames(topic, part, typed).present(path)
                : path;
    }

    private static @Nullable ByteRange jsonOf(Decoded decoded, @Nullable ByteRange otherwise) {
        return switch (decoded) {
            case Decoded.AsJson shown -> ByteRange.of(shown.json());
            case Decoded.Typed typed -> ByteRange.of(typed.json());
            case Decoded.Plain _, Decoded.Undecodable _ -> otherwise;
        };
    }

    Decoded decode(RecordView record, RecordPart part) {
        return decode(record, part, false);
    }

    private Decoded decode(RecordView record, RecordPart part, boolean isTyped) {
        ByteRange data = part == RecordPart.KEY ? record.key() : record.value();
        if (data == null || decoder == RecordDecoder.NONE) return Decoded.PLAIN;
        ByteRange header = record.lastHeader(part == RecordPart.KEY ? KEY_HEADER : VALUE_HEADER);
        // Most records have no schema, and this runs for every one that is scanned.
        boolean mayHaveSchema = header != null
                || (data.size() > 0 && data.array()[data.from()] == 0)
                || (isTyped && ConnectEnvelope.Start.isIn(data.array(), data.from(), data.to()));
        if (!mayHaveSchema) return Decoded.PLAIN;
        ByteBuffer id = header == null ? null : header.buffer();
        return isTyped ? decoder.typed(topic, part, id, data.buffer()) : decoder.decode(topic, part, id, data.buffer());
    }
}
