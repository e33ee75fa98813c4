package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.SchemaType;

/// How a search decodes the keys and values of its topic.
public record Decoding(RecordDecoder decoder, String topic) {
    /// Shows and matches the stored bytes.
    public static final Decoding NONE = new Decoding(RecordDecoder.NONE, "");

    private static final byte[] KEY_HEADER = RecordPart.KEY.header().getBytes(UTF_8);
    private static final byte[] VALUE_HEADER = RecordPart.VALUE.header().getBytes(UTF_8);

    /// The record as filters see it, with JSON in place of the parts that have a schema.
    RecordView readable(RecordView record) {
        Decoded key = decode(record, RecordPart.KEY);
        Decoded value = decode(record, RecordPart.VALUE);
        if (!(key instanceof Decoded.AsJson || value instanceof Decoded.AsJson)) return record;
        return new RecordView(
                record.offset(),
                record.timestamp(),
                key instanceof Decoded.AsJson decoded ? ByteRange.of(decoded.json()) : record.key(),
                value instanceof Decoded.AsJson decoded ? ByteRange.of(decoded.json()) : record.value(),
                record.headers(),
                isProtobuf(key) || isProtobuf(value));
    }

    private static boolean isProtobuf(Decoded part) {
        return part instanceof Decoded.AsJson decoded && decoded.schema().type() == SchemaType.PROTOBUF;
    }

    Decoded decode(RecordView record, RecordPart part) {
        ByteRange data = part == RecordPart.KEY ? record.key() : record.value();
        if (data == null || decoder == RecordDecoder.NONE) return Decoded.PLAIN;
        ByteRange header = record.lastHeader(part == RecordPart.KEY ? KEY_HEADER : VALUE_HEADER);
        // Most records have no schema, and this runs for every one that is scanned.
        if (header == null && (data.size() == 0 || data.array()[data.from()] != 0)) return Decoded.PLAIN;
        return decoder.decode(topic, part, header == null ? null : header.buffer(), data.buffer());
    }
}
