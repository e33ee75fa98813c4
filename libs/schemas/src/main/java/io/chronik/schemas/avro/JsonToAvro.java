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

    byte[] encode(AvroType type, JsonNode value) throws Mismatch {
        write(type, value, 0);
        return out.toByteArray();
    }

    byte[] encodeDefault(AvroType.Field field) throws Mismatch {
        checkDefault(field);
        return out.toByteArray();
    }

    /// Checks that the field's default, if it has one, is a value of its type.
    void checkDefault(AvroType.Field field) throws Mismatch {
        if (field.defaultValue() != null) {
            writeDefault(field.type(), field.defaultValue(), 0);
        }
    }

    private void write(AvroType type, JsonNode value, int depth) throws Mismatch {
        spend(value.isTextual() ? 1 + value.asText().length() / CHARS_PER_STEP : 1);
        ConnectType connect = inDefault ? null : ConnectValues.typeFor(type, value);
        if (connect != null) {
            ConnectValues.write(connect, type, value, out);
            return;
        }
        switch (type.kind()) {
            case RECORD -> writeRecord(type, value, Mismatch.descend(depth));
            case ARRAY -> writeArray(type, value, Mismatch.descend(depth));
            case MAP -> writeMap(type, value, Mismatch.descend(depth));
            case UNION -> writeUnion(type, value, depth);
            default -> JsonScalars.write(type, value, inDefault, out);
        }
    }

    private void writeRecord(AvroType record, JsonNode value, int depth) throws Mismatch {
        JsonScalars.expect(value.isObject(), record, value);
        if (!inDefault) {
            rejectUnknownFields(record, value);
        }
        for (AvroType.Field field : record.fields()) {
            try {
                writeField(field, value, depth);
            } catch (Mismatch e) {
                throw e.inField(field.name());
            }
        }
    }

    private void rejectUnknownFields(AvroType record, JsonNode value) throws Mismatch {
        spend(value.size());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            String name = entry.getKey();
            if (record.schema().getField(name) == null) {
                throw new Mismatch(TypeNames.of(record.schema()) + " has no such field")
                        .inField(name.substring(0, Math.min(name.length(), MAX_QUOTED_CHARS)));
            }
        }
    }

    private void writeField(AvroType.Field field, JsonNode record, int depth) throws Mismatch {
        JsonNode value = record.get(field.name());
        if (value != null) {
            write(field.type(), value, depth);
        } else if (field.defaultValue() != null) {
            writeDefault(field.type(), field.defaultValue(), depth);
        } else if (!inDefault && field.type().schema().isNullable()) {
            write(field.type(), NullNode.getInstance(), depth);
        } else {
            throw new Mismatch("the field is missing, and has no default");
        }
    }

    private void writeDefault(AvroType type, JsonNode value, int depth) throws Mismatch {
        boolean wasInDefault = inDefault;
        inDefault = true;
        try {
            write(type, value, depth);
        } finally {
            inDefault = wasInDefault;
        }
    }

    private void writeArray(AvroType array, JsonNode value, int depth) throws Mismatch {
        JsonScalars.expect(value.isArray(), array, value);
        startBlock(value);
        for (int i = 0; i < value.size(); i++) {
            writeItem(array, i, value.get(i), depth);
        }
        out.writeLong(0);
    }

    private void writeMap(AvroType map, JsonNode value, int depth) throws Mismatch {
        JsonScalars.expect(value.isObject(), map, value);
        startBlock(value);
        int index = 0;
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            spend(entry.getKey().length() / CHARS_PER_STEP);
            out.writeWithLength(JsonScalars.utf8(entry.getKey()));
            writeItem(map, index++, entry.getValue(), depth);
        }
        out.writeLong(0);
    }

    private void startBlock(JsonNode collection) throws Mismatch {
        if (!collection.isEmpty()) {
            out.writeLong(collection.size());
        }
    }

    private void writeItem(AvroType collection, int index, JsonNode item, int depth) throws Mismatch {
        try {
            write(collection.element(), item, depth);
        } catch (Mismatch e) {
            throw e.inItem(index);
        }
    }

    /// Writes the first candidate that fits. If none does, the error is that of the likeliest.
    private void writeUnion(AvroType union, JsonNode value, int depth) throws Mismatch {
        spend(union.branches().size());
        int start = out.size();
        Mismatch first = null;
        for (UnionBranches.Candidate candidate : UnionBranches.candidates(union, value, inDefault)) {
            try {
                out.writeLong(candidate.index());
                write(union.branches().get(candidate.index()), candidate.value(), depth);
                return;
            } catch (Mismatch e) {
                if (e.isLimit()) {
                    throw e;
                }
                first = first == null ? e : first;
                spend((out.size() - start) / CHARS_PER_STEP);
                out.truncate(start);
            }
        }
        throw first == null ? JsonScalars.unexpected(union, value) : first;
    }

    private void spend(int steps) throws Mismatch {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw Mismatch.limit("the value has too many nested defaults or possible union branches to encode");
        }
    }
}
