package io.chronik.protocol.extension;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.chronik.base.JsonFactories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// Writes a value as JSON that [MessageReader] reads back, given the same declared type.
///
/// | type | JSON |
/// |---|---|
/// | `boolean`, `short`, `int`, `long`, `double` | as is |
/// | `String`, `Uuid`, an enum, `byte[]` | a string; bytes in Base64 |
/// | `List`, `Set` | an array |
/// | `Map` or `SortedMap` with `String` or `Integer` keys | an object |
/// | a record | an object, without the components that are an empty `Optional` |
/// | a sealed interface of records | the same, after a field `@type` with the record's simple name |
final class MessageWriter {
    /// Reflection makes new accessors for each call, and links each on its first use.
    static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    static final String TYPE_FIELD = "@type";
    static final JsonFactory JSON = JsonFactories.create();

    private MessageWriter() {}

    static byte[] write(Class<?> type, Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            write(json, type, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(JsonGenerator json, Type type, Object value) throws IOException {
        switch (value) {
            case Boolean flag -> json.writeBoolean(flag);
            case Double number -> json.writeNumber(number);
            case Number number -> json.writeNumber(number.longValue());
            case String text -> json.writeString(text);
            case Uuid id -> json.writeString(id.toString());
            case Enum<?> constant -> json.writeString(constant.name());
            case byte[] bytes -> json.writeBinary(bytes);
            case Optional<?> present -> write(json, argument(type, 0), present.orElseThrow());
            case Collection<?> items -> {
                json.writeStartArray();
                for (Object item : items) write(json, argument(type, 0), item);
                json.writeEndArray();
            }
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    json.writeFieldName(entry.getKey().toString());
                    write(json, argument(type, 1), entry.getValue());
                }
                json.writeEndObject();
            }
            case Record data -> writeRecord(json, type, data);
            default -> throw new IllegalArgumentException("an extension cannot carry a " + value.getClass());
        }
    }

    private static void writeRecord(JsonGenerator json, Type type, Record data) throws IOException {
        json.writeStartObject();
        if (!data.getClass().equals(type))
            json.writeStringField(TYPE_FIELD, data.getClass().getSimpleName());
        for (RecordComponent component : COMPONENTS.get(data.getClass())) {
            Object value = valueOf(data, component);
            if (value instanceof Optional<?> optional && optional.isEmpty()) continue;
            json.writeFieldName(component.getName());
            write(json, component.getGenericType(), value);
        }
        json.writeEndObject();
    }

    private static Object valueOf(Record data, RecordComponent component) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(data);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }

    static Type argument(Type generic, int index) {
        return ((ParameterizedType) generic).getActualTypeArguments()[index];
    }
}
