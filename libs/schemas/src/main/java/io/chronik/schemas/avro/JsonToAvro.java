package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.chronik.schemas.connect.ConnectType;
import java.util.Map;

/// Encodes JSON: what [AvroToJson] writes, Avro's own JSON encoding, or a mix of the two. A field that is left out
/// gets its default, or null if it has none and may be null.
///
/// Trying the branches of nested unions, and expanding defaults that hold defaults, can take exponential time, so an
/// encoder has a budget of steps.
final class JsonToAvro {
    private static final long BASE_STEPS = 1_000_000;
    private static final long STEPS_PER_CHAR = 4;
    private static final int CHARS_PER_STEP = 16;
    private static final int MAX_QUOTED_CHARS = 100;

    private final BinaryOutput out = new BinaryOutput();
    private long stepsLeft;
    private boolean inDefault;

    JsonToAvro(int jsonChars) {
        stepsLeft = BASE_STEPS + STEPS_PER_CHAR * jsonChars;
    }

    byte[] encode(AvroType type, JsonNode value) throws AvroMismatch {
        write(type, value, 0);
        return out.toByteArray();
    }

    byte[] encodeDefault(AvroType.Field field) throws AvroMismatch {
        checkDefault(field);
        return out.toByteArray();
    }

    /// Checks that the field's default, if it has one, is a value of its type.
    void checkDefault(AvroType.Field field) throws AvroMismatch {
        if (field.defaultValue() != null) {
            writeDefault(field.type(), field.defaultValue(), 0);
        }
    }

    private void write(AvroType type, JsonNode value, int depth) throws AvroMismatch {
        spend(value.isTextual() ? 1 + value.asText().length() / CHARS_PER_STEP : 1);
        ConnectType connect = inDefault ? null : ConnectValues.typeFor(type, value);
        if (connect != null) {
            ConnectValues.write(connect, type, value, out);
            return;
        }
        switch (type.kind()) {
            case RECORD -> writeRecord(type, value, AvroMismatch.descend(depth));
            case ARRAY -> writeArray(type, value, AvroMismatch.descend(depth));
            case MAP -> writeMap(type, value, AvroMismatch.descend(depth));
            case UNION -> writeUnion(type, value, depth);
            default -> AvroScalars.write(type, value, inDefault, out);
        }
    }

    private void writeRecord(AvroType record, JsonNode value, int depth) throws AvroMismatch {
        AvroScalars.expect(value.isObject(), record, value);
        if (!inDefault) {
            rejectUnknownFields(record, value);
        }
        for (AvroType.Field field : record.fields()) {
            try {
                writeField(field, value, depth);
            } catch (AvroMismatch e) {
                throw e.inField(field.name());
            }
        }
    }

    private void rejectUnknownFields(AvroType record, JsonNode value) throws AvroMismatch {
        spend(value.size());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            String name = entry.getKey();
            if (record.schema().getField(name) == null) {
                throw new AvroMismatch(TypeNames.of(record.schema()) + " has no such field")
                        .inField(name.substring(0, Math.min(name.length(), MAX_QUOTED_CHARS)));
            }
        }
    }

    private void writeField(AvroType.Field field, JsonNode record, int depth) throws AvroMismatch {
        JsonNode value = record.get(field.name());
        if (value != null) {
            write(field.type(), value, depth);
        } else if (field.defaultValue() != null) {
            writeDefault(field.type(), field.defaultValue(), depth);
        } else if (!inDefault && field.type().schema().isNullable()) {
            write(field.type(), NullNode.getInstance(), depth);
        } else {
            throw new AvroMismatch("the field is missing, and has no default");
        }
    }

    private void writeDefault(AvroType type, JsonNode value, int depth) throws AvroMismatch {
        boolean wasInDefault = inDefault;
        inDefault = true;
        try {
            write(type, value, depth);
        } finally {
            inDefault = wasInDefault;
        }
    }

    private void writeArray(AvroType array, JsonNode value, int depth) throws AvroMismatch {
        AvroScalars.expect(value.isArray(), array, value);
        startBlock(value);
        for (int i = 0; i < value.size(); i++) {
            writeItem(array, i, value.get(i), depth);
        }
        out.writeLong(0);
    }

    private void writeMap(AvroType map, JsonNode value, int depth) throws AvroMismatch {
        AvroScalars.expect(value.isObject(), map, value);
        startBlock(value);
        int index = 0;
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            spend(entry.getKey().length() / CHARS_PER_STEP);
            out.writeWithLength(AvroScalars.utf8(entry.getKey()));
            writeItem(map, index++, entry.getValue(), depth);
        }
        out.writeLong(0);
    }

    private void startBlock(JsonNode collection) throws AvroMismatch {
        if (!collection.isEmpty()) {
            out.writeLong(collection.size());
        }
    }

    private void writeItem(AvroType collection, int index, JsonNode item, int depth) throws AvroMismatch {
        try {
            write(collection.element(), item, depth);
        } catch (AvroMismatch e) {
            throw e.inItem(index);
        }
    }

    /// Writes the first candidate that fits. If none does, the error is that of the likeliest.
    private void writeUnion(AvroType union, JsonNode value, int depth) throws AvroMismatch {
        spend(union.branches().size());
        int start = out.size();
        AvroMismatch first = null;
        for (UnionBranches.Candidate candidate : UnionBranches.candidates(union, value, inDefault)) {
            try {
                out.writeLong(candidate.index());
                write(union.branches().get(candidate.index()), candidate.value(), depth);
                return;
            } catch (AvroMismatch e) {
                if (e.isLimit()) {
                    throw e;
                }
                first = first == null ? e : first;
                spend((out.size() - start) / CHARS_PER_STEP);
                out.truncate(start);
            }
        }
        throw first == null ? AvroScalars.unexpected(union, value) : first;
    }

    private void spend(int steps) throws AvroMismatch {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw AvroMismatch.limit("the value has too many nested defaults or possible union branches to encode");
        }
    }
}
