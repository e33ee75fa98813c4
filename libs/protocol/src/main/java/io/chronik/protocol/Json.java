package io.chronik.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes records, maps, collections, numbers and booleans as JSON, and anything else as the string from
/// `toString`. A field with an empty `Optional` is omitted, and a null is written. Uses Jackson's generator without
/// data binding, which would cost a quarter of a command's start time.
public final class Json {
    private static final JsonFactory FACTORY = JsonFactories.create();

    /// Valid JSON text that is written as a value, on one line.
    public record Raw(String text) {}

    private Json() {}

    /// One line, without a line end.
    public static String line(@Nullable Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(json, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /// Streams the same JSON as UTF-8, and leaves `out` open.
    public static void send(Object value, OutputStream out) throws IOException {
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            write(json, value);
        }
    }

    private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case Optional<?> optional -> write(json, optional.orElse(null));
            case Boolean flag -> json.writeBoolean(flag);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case Short number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (var entry : map.entrySet()) field(json, String.valueOf(entry.getKey()), entry.getValue());
                json.writeEndObject();
            }
            case Collection<?> items -> {
                json.writeStartArray();
                for (Object item : items) write(json, item);
                json.writeEndArray();
            }
            // Valid JSON has line ends only between its tokens.
            case Raw(String text) -> json.writeRawValue(text.replace('\n', ' ').replace('\r', ' '));
            case Record data -> {
                json.writeStartObject();
                for (RecordComponent component : data.getClass().getRecordComponents()) {
                    field(json, component.getName(), component(data, component));
                }
                json.writeEndObject();
            }
            default -> json.writeString(value.toString());
        }
    }

    private static void field(JsonGenerator json, String name, @Nullable Object value) throws IOException {
        if (value instanceof Optional<?> optional && optional.isEmpty()) {
            return;
        }
        json.writeFieldName(name);
        write(json, value);
    }

    private static @Nullable Object component(Record data, RecordComponent component) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(data);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }
}
