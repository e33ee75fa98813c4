package io.chronik.metadata.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import io.chronik.metadata.security.SecretBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;

/// Writes the named fields of one JSON object. The counterpart of [FieldReader].
final class FieldWriter {
    private final JsonGenerator json;
    private final boolean forPeople;

    /// @param forPeople whether to hide secrets
    FieldWriter(JsonGenerator json, boolean forPeople) {
        this.json = json;
        this.forPeople = forPeople;
    }

    void string(String name, String value) {
        field(name, () -> json.writeString(value));
    }

    void number(String name, long value) {
        field(name, () -> json.writeNumber(value));
    }

    void flag(String name, boolean value) {
        field(name, () -> json.writeBoolean(value));
    }

    void uuid(String name, Uuid value) {
        string(name, value.toString());
    }

    void secret(String name, SecretBytes value) {
        string(name, forPeople ? value.toString() : value.base64());
    }

    void numbers(String name, List<Integer> values) {
        field(name, () -> {
            json.writeStartArray();
            for (int value : values) json.writeNumber(value);
            json.writeEndArray();
        });
    }

    void strings(String name, List<String> values) {
        field(name, () -> {
            json.writeStartArray();
            for (String value : values) json.writeString(value);
            json.writeEndArray();
        });
    }

    void map(String name, SortedMap<String, String> values) {
        field(name, () -> {
            json.writeStartObject();
            for (var entry : values.entrySet()) json.writeStringField(entry.getKey(), entry.getValue());
            json.writeEndObject();
        });
    }

    void decimals(String name, SortedMap<String, Double> values) {
        field(name, () -> {
            json.writeStartObject();
            for (var entry : values.entrySet()) json.writeNumberField(entry.getKey(), entry.getValue());
            json.writeEndObject();
        });
    }

    <E> void objects(String name, List<E> values, BiConsumer<FieldWriter, E> fields) {
        field(name, () -> {
            json.writeStartArray();
            for (E value : values) {
                json.writeStartObject();
                fields.accept(this, value);
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private interface Value {
        void write() throws IOException;
    }

    /// The generator writes to memory, so an exception is a bug and callers need not declare it.
    private void field(String name, Value value) {
        try {
            json.writeFieldName(name);
            value.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
