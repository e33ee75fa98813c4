package io.chronik.it.responses;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Builds a request from JSON with the property names of Kafka's message classes. Fields that the version does not
/// have are left out, so one body serves all versions. A name that no version has is an error.
final class RequestBuilder {
    private RequestBuilder() {}

    static ApiMessage build(ApiKeys api, int version, String body) {
        try {
            ApiMessage request = api.messageType.newRequest();
            fill(request, api.messageType.requestSchemas()[version], Json.parse(body));
            return request;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(api + " " + body, e);
        }
    }

    private static void fill(Object message, Schema schema, JsonNode json) throws ReflectiveOperationException {
        for (var property : json.properties()) {
            Method setter = Arrays.stream(message.getClass().getMethods())
                    .filter(method -> method.getName().equalsIgnoreCase("set" + property.getKey()))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(property.getKey()));
            Optional<Field> field = field(schema, property.getKey());
            if (field.isPresent())
                setter.invoke(message, value(setter.getGenericParameterTypes()[0], field.get(), property.getValue()));
        }
    }

    private static Optional<Field> field(Schema schema, String name) {
        return Arrays.stream(schema.fields())
                .flatMap(field -> field.def.type instanceof TaggedFields tagged
                        ? tagged.fields().values().stream()
                        : Stream.of(field.def))
                .filter(field -> field.name.replace("_", "").equalsIgnoreCase(name))
                .findFirst();
    }

    private static @Nullable Object value(Type type, Field field, JsonNode json) throws ReflectiveOperationException {
        if (json.isNull()) return null;
        if (json.isArray()) return collection(type, field, json);
        if (type == BaseRecords.class) return records(json);
        if (json.isObject()) {
            Object nested = ((Class<?>) type).getConstructor().newInstance();
            fill(nested, (Schema) field.type.arrayElementType().orElse(field.type), json);
            return nested;
        }
        if (type == Uuid.class) return Uuid.fromString(json.asText());
        if (type == byte[].class) return bytes(json.asText());
        if (type == ByteBuffer.class) return ByteBuffer.wrap(bytes(json.asText()));
        return Json.convert(json, (Class<?>) type);
    }

    /// A `List<T>`, or one of the generated subclasses of a collection of `T`.
    @SuppressWarnings("unchecked")
    private static Object collection(Type type, Field field, JsonNode json) throws ReflectiveOperationException {
        Collection<@Nullable Object> elements = type instanceof Class<?> generated
                ? (Collection<@Nullable Object>) generated.getConstructor().newInstance()
                : new ArrayList<>();
        var generic =
                (ParameterizedType) (type instanceof Class<?> generated ? generated.getGenericSuperclass() : type);
        for (JsonNode element : json) elements.add(value(generic.getActualTypeArguments()[0], field, element));
        return elements;
    }

    private static byte[] bytes(String text) {
        return text.startsWith(Json.BASE64)
                ? Base64.getDecoder().decode(text.substring(Json.BASE64.length()))
                : text.getBytes(UTF_8);
    }

    /// One batch. All properties are optional: `count`, `size`, `time`, `codec`, `producer`, `epoch`, `sequence` and
    /// `transactional`. Records have no keys.
    private static MemoryRecords records(JsonNode json) {
        long timeMs = json.path("time").asLong(System.currentTimeMillis());
        byte[] value = "v".repeat(json.path("size").asInt(1)).getBytes(UTF_8);
        List<SimpleRecord> records = new ArrayList<>();
        for (int i = 0; i < json.path("count").asInt(1); i++) records.add(new SimpleRecord(timeMs + i, value));
        boolean idempotent = json.has("producer");
        return MemoryRecords.withRecords(
                RecordBatch.CURRENT_MAGIC_VALUE,
                0,
                Compression.of(json.path("codec").asText("none")).build(),
                TimestampType.CREATE_TIME,
                json.path("producer").asLong(RecordBatch.NO_PRODUCER_ID),
                idempotent ? (short) json.path("epoch").asInt(0) : RecordBatch.NO_PRODUCER_EPOCH,
                idempotent ? json.path("sequence").asInt(0) : RecordBatch.NO_SEQUENCE,
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                json.path("transactional").asBoolean(false),
                records.toArray(SimpleRecord[]::new));
    }
}
