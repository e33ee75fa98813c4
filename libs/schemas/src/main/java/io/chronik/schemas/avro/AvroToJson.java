package io.chronik.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import io.chronik.schemas.BoundedText;
import io.chronik.schemas.avro.LogicalForm.UuidForm;
import io.chronik.schemas.connect.ConnectType;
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

    static String text(AvroType type, BinaryInput in) throws AvroMismatch, IOException {
        BoundedText text = new BoundedText();
        try (JsonGenerator out = AvroJson.generator(text)) {
            new AvroToJson(in, out).copy(type, 0);
        }
        return text.toString();
    }

    void copy(AvroType type, int depth) throws AvroMismatch, IOException {
        if (type.connectType() != null) {
            copyConnect(type.connectType());
            return;
        }
        switch (type.kind()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(in.readBoolean());
            case INT, LONG -> copyInteger(type);
            case FLOAT -> out.writeNumber(in.readFloat());
            case DOUBLE -> out.writeNumber(in.readDouble());
            case STRING, BYTES -> copyBytes(type, in.readLength());
            case FIXED -> copyBytes(type, type.schema().getFixedSize());
            case ENUM -> out.writeString(symbol(type, in.readInt()));
            case UNION -> copyBranch(type, in.readInt(), depth);
            case RECORD -> copyRecord(type, AvroMismatch.descend(depth));
            case ARRAY -> {
                out.writeStartArray();
                copyBlocks(type, AvroMismatch.descend(depth));
                out.writeEndArray();
            }
            case MAP -> {
                out.writeStartObject();
                copyBlocks(type, AvroMismatch.descend(depth));
                out.writeEndObject();
            }
        }
    }

    void copyBytes(AvroType type, int sizeBytes) throws AvroMismatch, IOException {
        byte[] bytes = in.readBytes(sizeBytes);
        switch (type.logicalForm()) {
            case DecimalForm decimal when DecimalForm.isPrintable(bytes) -> out.writeNumber(decimal.decode(bytes));
            case UuidForm uuid -> out.writeString(uuid.decode(bytes));
            case null, default ->
                out.writeString(new String(
                        bytes,
                        type.shownAs().getType() == Schema.Type.STRING
                                ? StandardCharsets.UTF_8
                                : StandardCharsets.ISO_8859_1));
        }
    }

    private void copyConnect(ConnectType type) throws AvroMismatch, IOException {
        switch (type) {
            case ConnectType.Text text -> out.writeString(text.decode(readString()));
            case ConnectType.FixedScale fixed -> copyDecimal(fixed.scale());
            case ConnectType.VariableScale _ -> copyDecimal(in.readInt());
            case ConnectType.Count count -> {
                long value = in.readLong();
                String time = count.decode(value);
                if (time == null) out.writeNumber(value);
                else out.writeString(time);
            }
        }
    }

    private void copyDecimal(int scale) throws AvroMismatch, IOException {
        byte[] bytes = in.readBytes(in.readLength());
        String number = ConnectType.decimal(bytes, scale);
        if (number == null) out.writeString(new String(bytes, StandardCharsets.ISO_8859_1));
        else out.writeNumber(number);
    }

    static String symbol(AvroType type, int ordinal) {
        String symbol = type.schema().getEnumSymbols().get(ordinal);
        String otherwise = type.shownAs().getEnumDefault();
        return otherwise == null || type.shownAs().hasEnumSymbol(symbol) ? symbol : otherwise;
    }

    private void copyInteger(AvroType type) throws AvroMismatch, IOException {
        long value = in.readLong();
        if (type.logicalForm() instanceof TimeForm time && time.isPrintable(value)) {
            out.writeString(time.decode(value));
        } else if (type.shownAs().getType() == Schema.Type.DOUBLE) {
            out.writeNumber((double) value);
        } else if (type.shownAs().getType() == Schema.Type.FLOAT) {
            out.writeNumber((float) value);
        } else {
            out.writeNumber(value);
        }
    }

    private void copyBranch(AvroType union, int index, int depth) throws AvroMismatch, IOException {
        AvroType branch = union.branches().get(index);
        if (union.needsBranchName(index)) {
            out.writeStartObject();
            out.writeFieldName(branch.shownAs().getFullName());
            copy(branch, depth);
            out.writeEndObject();
        } else {
            copy(branch, depth);
        }
    }

    private void copyRecord(AvroType record, int depth) throws AvroMismatch, IOException {
        out.writeStartObject();
        for (AvroType.Field field : record.fields()) {
            out.writeFieldName(field.name());
            copy(field.type(), depth);
        }
        for (AvroType.Default field : record.defaults()) {
            out.writeFieldName(field.name());
            new AvroToJson(new BinaryInput(field.value()), out).copy(field.type(), depth);
        }
        out.writeEndObject();
    }

    private void copyBlocks(AvroType collection, int depth) throws AvroMismatch, IOException {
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

    private String readString() throws AvroMismatch {
        return new String(in.readBytes(in.readLength()), StandardCharsets.UTF_8);
    }
}
