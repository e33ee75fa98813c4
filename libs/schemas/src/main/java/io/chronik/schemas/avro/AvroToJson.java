package io.chronik.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.avro.Schema;

/// Writes a validated payload as JSON. It differs from Avro's own JSON encoding in two ways that help readers: a union
/// is its plain value, and logical types have their [usual notation][LogicalForm]. Bytes are as in Avro's encoding,
/// a string with one character from U+0000 to U+00FF for each byte.
final class AvroToJson {
    private final BinaryInput in;
    private final JsonGenerator out;

    AvroToJson(BinaryInput in, JsonGenerator out) {
        this.in = in;
        this.out = out;
    }

    void copy(AvroType type, int depth) throws Mismatch, IOException {
        switch (type.kind()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(in.readBoolean());
            case INT, LONG -> copyInteger(type);
            case FLOAT -> out.writeNumber(in.readFloat());
            case DOUBLE -> out.writeNumber(in.readDouble());
            case STRING -> out.writeString(readString());
            case BYTES -> copyBytes(type, in.readLength());
            case FIXED -> copyBytes(type, type.schema().getFixedSize());
            case ENUM -> out.writeString(type.schema().getEnumSymbols().get(in.readInt()));
            case UNION -> copyBranch(type, in.readInt(), depth);
            case RECORD -> copyRecord(type, Mismatch.descend(depth));
            case ARRAY -> {
                out.writeStartArray();
                copyBlocks(type, Mismatch.descend(depth));
                out.writeEndArray();
            }
            case MAP -> {
                out.writeStartObject();
                copyBlocks(type, Mismatch.descend(depth));
                out.writeEndObject();
            }
        }
    }

    void copyBytes(AvroType type, int sizeBytes) throws Mismatch, IOException {
        byte[] bytes = in.readBytes(sizeBytes);
        switch (type.logicalForm()) {
            case DecimalForm decimal when DecimalForm.isPrintable(bytes) -> out.writeNumber(decimal.decode(bytes));
            case UuidForm uuid -> out.writeString(uuid.decode(bytes));
            case null, default -> out.writeString(new String(bytes, StandardCharsets.ISO_8859_1));
        }
    }

    private void copyInteger(AvroType type) throws Mismatch, IOException {
        long value = in.readLong();
        if (type.logicalForm() instanceof TimeForm time && time.isPrintable(value)) {
            out.writeString(time.decode(value));
        } else {
            out.writeNumber(value);
        }
    }

    private void copyBranch(AvroType union, int index, int depth) throws Mismatch, IOException {
        AvroType branch = union.branches().get(index);
        if (union.needsBranchName(index)) {
            out.writeStartObject();
            out.writeFieldName(branch.schema().getFullName());
            copy(branch, depth);
            out.writeEndObject();
        } else {
            copy(branch, depth);
        }
    }

    private void copyRecord(AvroType record, int depth) throws Mismatch, IOException {
        out.writeStartObject();
        for (AvroType.Field field : record.fields()) {
            out.writeFieldName(field.name());
            copy(field.type(), depth);
        }
        out.writeEndObject();
    }

    private void copyBlocks(AvroType collection, int depth) throws Mismatch, IOException {
        for (long header = in.readLong(); header != 0; header = in.readLong()) {
            if (header < 0) {
                in.readLength();
            }
            for (long left = Math.abs(header); left > 0; left--) {
                if (collection.kind() == Schema.Type.MAP) {
                    out.writeFieldName(readString());
                }
                copy(collection.element(), depth);
            }
        }
    }

    private String readString() throws Mismatch {
        return new String(in.readBytes(in.readLength()), StandardCharsets.UTF_8);
    }
}
